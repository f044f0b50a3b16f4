// Hides and unhides songs, artists, albums, genres, computers and playlists for one person.
import type { HiddenJson } from '../../lib/api/hidden.ts';
import type { Input } from '../../lib/api/request.ts';
import type { Known } from '../../lib/api/later-values.ts';
import { PeerError } from '../../lib/errors.ts';
import { shortId } from '../../lib/ids.ts';
import { Client } from '../client.ts';
import { dataFolder } from '../options/data-folder.ts';
import type { ProfileOptions } from '../options/profile.ts';
import { commandFor, runHere } from '../output/advice.ts';
import { lookOf, table } from '../output/table.ts';
import { printable } from '../output/text.ts';
import { tellWritten, titleOf } from '../output/user-data.ts';
import { findOne } from '../resolve/albums.ts';
import { matchNamed } from '../resolve/named.ts';
import { findComputer } from '../resolve/peer.ts';
import { profileOf } from '../resolve/person.ts';
import { findPlaylist } from '../resolve/playlist.ts';
import { chooseSongs } from '../resolve/songs.ts';

type Hidden = HiddenJson['hidden'][number];
type Ids = Pick<Input<'POST /api/hidden'>['body'], `${Known<Hidden['what']>}s`>;

const KINDS = ['artist', 'album', 'genre', 'computer', 'playlist'] as const;
type Kind = (typeof KINDS)[number];
type HideOptions = ProfileOptions & Partial<Readonly<Record<Kind, boolean>>>;

/** @throws PeerError BAD_USAGE */
function kindIn(options: HideOptions): Kind | undefined {
  const [kind, other] = KINDS.filter((one) => options[one]);
  if (other) throw new PeerError('BAD_USAGE', `--${kind} can't be combined with --${other}`);
  return kind;
}

function find(client: Client, kind: Kind, asked: string, profile: string): Promise<Pick<Hidden, 'id' | 'name'>> {
  if (kind === 'computer') return findComputer(client, asked, [({ forgotten }) => !forgotten]);
  return kind === 'playlist' ? findPlaylist(client, asked, profile) : findOne(client, `${kind}s`, asked, 'change');
}

export async function hide(words: readonly string[], options: HideOptions): Promise<void> {
  const kind = kindIn(options);
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  if (words.length === 0) return list(await hiddenBy(client, profile), profile, options);

  const found: { readonly ids: Ids; readonly name: string } = kind
    ? await find(client, kind, words.join(' '), profile).then(({ id, name }) => ({
        ids: { [`${kind}s`]: [id] },
        name: printable(name),
      }))
    : await chooseSongs(client, words, { all: false }).then((songs) => ({
        ids: { songs: songs.map(({ id }) => id) },
        name: songs.map(titleOf).join(', '),
      }));

  const hidden = await client.api('POST /api/hidden', { body: { profile, ...found.ids, hidden: true } });
  tellWritten(options, { ...hidden, ...found.ids }, `Hid ${found.name} for ${profile}`);
}

export async function unhide(words: readonly string[], options: HideOptions): Promise<void> {
  const kind = kindIn(options);
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);

  const asked = words.join(' ');
  const things = matchNamed(await hiddenBy(client, profile, kind), asked, nameOf);
  const [one, ...others] = things;
  if (!one)
    throw new PeerError(
      'NOT_FOUND',
      printable(`${profile} has no hidden ${kind ?? 'music'} matching '${asked}'; see: ${commandFor('hide')}`),
    );
  if (others.length > 0)
    throw new PeerError(
      'BAD_USAGE',
      printable(`'${asked}' matches ${things.map(nameOf).join(', ')}; use more search terms or an ID`),
    );

  const ids: Ids = { [`${one.what}s`]: [one.id] };
  const shown = await client.api('POST /api/hidden', { body: { profile, ...ids, hidden: false } });
  tellWritten(options, { ...shown, ...ids }, `Unhid ${nameOf(one)} for ${profile}`);
}

const hiddenBy = async (client: Client, profile: string, kind?: Kind): Promise<readonly Hidden[]> =>
  (await client.api('GET /api/hidden', { query: { profile } })).hidden.filter(({ what }) => what === (kind ?? what));

const nameOf = ({ what, id, name, song }: Hidden): string =>
  song ? titleOf(song) : printable(name) || `${what} ${shortId(id)}`;

function list(hidden: readonly Hidden[], profile: string, { json }: ProfileOptions): void {
  if (json) return void process.stdout.write(`${JSON.stringify(hidden)}\n`);
  if (hidden.length === 0)
    return void process.stdout.write(`${profile} hasn't hidden anything. To hide a song, ${runHere('hide SONG')}\n`);

  const look = lookOf(process.stdout);
  const columns = [
    { name: 'HIDDEN', share: 3, paint: look.colors.bold },
    { name: 'TYPE', share: 0 },
    { name: 'ID', share: 0, paint: look.colors.dim },
  ];
  // Album, artist and genre IDs start with a prefix such as `al-`, so 11 characters show eight of their digits.
  const rows = hidden.map((thing) => [
    nameOf(thing),
    thing.what,
    thing.what === 'song' ? shortId(thing.id) : thing.id.slice(0, 11),
  ]);
  process.stdout.write(`${table(columns, rows, look).join('\n')}\n`);
}
