// Songs, albums and playlists that this machine keeps, whoever else has them.
import { findProfile } from '../../lib/user-data/profile-names.ts';
import type { Collection } from '../../lib/api/copies.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { PeerError } from '../../lib/errors.ts';
import { shortId } from '../../lib/ids.ts';
import { comparable } from '../../lib/typed-names.ts';
import { Client } from '../client.ts';
import { dataFolder } from '../options/data-folder.ts';
import type { ProfileOptions } from '../options/profile.ts';
import { commandFor, runHere } from '../output/advice.ts';
import { collectionName, collectionsText, collectionState, pinsText } from '../output/copies.ts';
import { lookOf } from '../output/table.ts';
import { printable } from '../output/text.ts';
import { titleOf } from '../output/user-data.ts';
import { findOne } from '../resolve/albums.ts';
import { profileOf, viewerOf } from '../resolve/person.ts';
import { findPlaylist } from '../resolve/playlist.ts';
import { chooseSongs, looksLikeSongId, songNamed } from '../resolve/songs.ts';

export interface PinOptions extends ProfileOptions {
  readonly album?: boolean;
  readonly playlist?: boolean;
  readonly liked?: boolean;
}

const STATES = {
  own: 'It is already in a music folder on this computer.',
  here: 'It is stored on this computer.',
  coming: 'It is being copied.',
  waiting: "It couldn't be copied yet, so spotify-peer will try again.",
  gone: 'It is no longer available because the original file was deleted.',
} as const;

export async function pin(words: readonly string[], { json, ...options }: PinOptions): Promise<void> {
  if (kindIn(words, options)) return pinCollection(words, { json, ...options }, true);
  const client = await Client.local(dataFolder(options));
  if (words.length === 0) return list(client, json);
  const [song] = (await chooseSongs(client, [words.join(' ')], { all: false })) as [SongJson];
  const pinned = await client.api('POST /api/pins', { body: { song: song.id, pinned: true } });
  process.stdout.write(json ? `${JSON.stringify({ song: song.id, ...pinned })}\n` : `Keeping a copy of ${titleOf(song)}. ${STATES[pinned.state ?? 'coming']}\n`);
}

/** A song that is on no machine now is known by its id alone. */
export async function unpin(words: readonly string[], { json, ...options }: PinOptions): Promise<void> {
  if (kindIn(words, options)) return pinCollection(words, { json, ...options }, false);
  if (words.length === 0) throw new PeerError('BAD_USAGE', `name a song to stop keeping; see: ${commandFor('pin')}`);
  const client = await Client.local(dataFolder(options));
  const pins = await client.api('GET /api/pins');
  const asked = words.join(' ');
  const bySong = new Map(pins.flatMap((each) => [each.songId, ...(each.tracks ?? [])].map((id) => [id, each] as const)));
  const pin =
    pins.find(({ songId }) => looksLikeSongId(asked) && songId.startsWith(asked)) ??
    bySong.get((await songNamed(client, asked, new Set(bySong.keys())))?.id ?? '');
  if (!pin) throw new PeerError('NOT_FOUND', printable(`no song that this computer keeps matches '${asked}'; see: ${commandFor('pin')}`));
  const unpinned = await client.api('POST /api/pins', { body: { song: pin.songId, pinned: false } });
  process.stdout.write(json ? `${JSON.stringify({ song: pin.songId, ...unpinned })}\n` : `No longer keeping ${printable(pin.title) || shortId(pin.songId)}\n`);
}

function kindIn(words: readonly string[], { album, playlist, liked }: PinOptions): Collection['kind'] | undefined {
  if ([album, playlist, liked].filter(Boolean).length > 1)
    throw new PeerError('BAD_USAGE', 'use only one of --album, --playlist and --liked');
  const kind = album ? 'album' : playlist ? 'playlist' : liked ? 'likes' : undefined;
  if (kind === 'likes' && words.length > 0) throw new PeerError('BAD_USAGE', '--liked takes no search terms');
  if ((album || playlist) && words.length === 0) throw new PeerError('BAD_USAGE', `name the ${kind}`);
  return kind;
}

async function pinCollection(words: readonly string[], options: PinOptions, pinned: boolean): Promise<void> {
  const [kind = 'likes', asked] = [kindIn(words, options), words.join(' ')];
  const client = await Client.local(dataFolder(options));
  const finders = {
    album: async () => (await findOne(client, 'albums', asked, 'change')).id,
    playlist: async () => (await findPlaylist(client, asked, await viewerOf(client, options))).id,
    likes: async () => {
      const profile = await profileOf(client, options);
      return findProfile(await client.api('GET /api/profiles'), profile)?.id ?? comparable(profile);
    },
  };
  const id = await finders[kind]();
  const before = await client.api('GET /api/pins/collections');
  const after = await client.api('POST /api/pins/collections', { body: { kind, id, pinned } });
  const shown = [...after, ...before].find((each) => each.kind === kind && each.id === id);
  const text = shown && (pinned ? `Keeping a copy of ${collectionName(shown)}: ${collectionState(shown)}` : `No longer keeping ${collectionName(shown)}`);
  process.stdout.write(`${options.json ? JSON.stringify({ ...shown, pinned }) : text}\n`);
}

/** The JSON has always been a list of songs, so albums and playlists are not part of it. */
async function list(client: Client, json: boolean | undefined): Promise<void> {
  const songs = await client.api('GET /api/pins');
  if (json) return void process.stdout.write(`${JSON.stringify(songs)}\n`);
  const collections = await client.api('GET /api/pins/collections');
  const look = lookOf(process.stdout);
  const tables = [...(collections.length > 0 ? [collectionsText(collections, look)] : []), ...(songs.length > 0 ? [pinsText(songs, look)] : [])];
  process.stdout.write(`${tables.join('\n\n') || `You haven't chosen any songs to keep on this computer. To keep a copy of one, ${runHere('pin SONG')}`}\n`);
}
