// Lists the albums that a person's imports name and the library lacks, and marks them as not wanted.
import type { WishlistAlbumJson } from '../../lib/api/wishlist.ts';
import { PeerError } from '../../lib/errors.ts';
import { shortId } from '../../lib/ids.ts';
import { wishlistCsv } from '../../lib/user-data/wishlist-csv.ts';
import { Client } from '../client.ts';
import { dataFolder } from '../options/data-folder.ts';
import type { ProfileOptions } from '../options/profile.ts';
import { lookOf } from '../output/table.ts';
import { printable } from '../output/text.ts';
import { tellWritten } from '../output/user-data.ts';
import { wishlistLines } from '../output/wishlist.ts';
import { matchNamed } from '../resolve/named.ts';
import { profileOf } from '../resolve/person.ts';

const ALBUMS_SHOWN = 30;
const MATCHES_NAMED = 5;

type Choice = Pick<WishlistAlbumJson, 'id' | 'otherIds' | 'artist' | 'album'>;

const nameOf = ({ artist, album }: Choice): string => printable([artist, album].filter(Boolean).join(' - '));

export async function list(options: ProfileOptions & { readonly csv?: boolean }): Promise<void> {
  const { json, csv } = options;
  if (json && csv) throw new PeerError('BAD_USAGE', "--json can't be combined with --csv");

  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  const query = json || csv ? { profile } : { profile, limit: ALBUMS_SHOWN };
  const wishlist = await client.api('GET /api/wishlist', { query });

  if (json) return void process.stdout.write(`${JSON.stringify(wishlist)}\n`);
  if (csv) return void process.stdout.write(Buffer.from(wishlistCsv(wishlist.albums)));

  const lines =
    wishlist.total > 0
      ? wishlistLines(wishlist, lookOf(process.stdout))
      : [`${profile}'s wishlist is empty. After an import, it lists the albums that you played and don't have.`];
  const more = wishlist.total - wishlist.albums.length;
  if (more > 0) lines.push(`and ${more.toLocaleString('en')} more (--csv lists them all)`);
  process.stdout.write(`${lines.join('\n')}\n`);
}

function artistsOf(rows: readonly WishlistAlbumJson[]): Choice[] {
  const names = new Map(rows.flatMap(({ artists = [] }) => artists.map(({ id, name }) => [id, name])));
  return Array.from(names, ([id, artist]) => ({ id, artist, album: '' }));
}

export async function dismiss(
  words: readonly string[],
  options: ProfileOptions & { readonly undo?: boolean; readonly artist?: boolean },
): Promise<void> {
  const { undo = false, artist = false } = options;
  const asked = words.join(' ').trim();
  if (asked === '') throw new PeerError('BAD_USAGE', 'specify an album or artist');

  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  const listed = async (dismissed: boolean): Promise<readonly WishlistAlbumJson[]> =>
    (await client.api('GET /api/wishlist', { query: { profile, dismissed } })).albums;
  const albums = await listed(undo);
  const choices = artist
    ? artistsOf(undo ? albums.filter(({ wholeArtist }) => wholeArtist) : [...albums, ...(await listed(true))])
    : albums;
  // A row that joins several albums, such as a compilation, has further IDs, and the user may have typed one of those.
  const rows = choices.map((row) => ({
    ...row,
    id: row.otherIds?.find((id) => id.startsWith(asked)) ?? row.id,
    name: row.album || row.artist,
  }));

  const found = matchNamed(rows, asked, nameOf);
  const [one, another] = found;
  if (!one) {
    const where = undo ? `that ${profile} has dismissed` : `on ${profile}'s wishlist`;
    throw new PeerError('NOT_FOUND', printable(`nothing ${where} matches '${asked}'`));
  }
  if (another) {
    const names = found.slice(0, MATCHES_NAMED).map((row) => `${nameOf(row)} (${shortId(row.id)})`);
    const kind = artist ? 'artists' : 'albums';
    const hint = artist || undo ? '' : ", or --artist for all of an artist's music";
    const matches = `'${printable(asked)}' matches ${found.length} ${kind}, including ${names.join(', ')}`;
    throw new PeerError('BAD_USAGE', `${matches}; use more search terms or an ID${hint}`);
  }

  const { id } = one;
  const written = await client.api('POST /api/wishlist/dismiss', { body: { profile, id, dismissed: !undo } });
  const done = undo ? `Put ${nameOf(one)} back on` : `Removed ${nameOf(one)} from`;
  tellWritten(options, { ...written, id }, `${done} ${profile}'s wishlist`);
}
