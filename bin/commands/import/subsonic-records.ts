// Reads a user's playlists, stars, ratings, play counts and dates added from a Subsonic server into a records file.
import { codeOf, PeerError } from '../../../lib/errors.ts';
import {
  IMPORT_FILE_BYTES_MAX,
  IMPORT_PLAYLISTS_MAX,
  IMPORT_SERVER_DATES_MAX,
  IMPORT_SERVER_ITEMS_MAX,
} from '../../../lib/limits.ts';
import { RECORDS_FILE_HEADER } from '../../../peer/features/imports/readers/records-file.ts';
import type { ImportedSong, ImportRecord } from '../../../peer/features/imports/readers/records.ts';
import { isPlaceholder } from '../../../peer/user-data/playlists/files/untagged.ts';
import type { Progress } from '../../output/progress-line.ts';
import { formatBytes, plural } from '../../output/text.ts';
import { type Call, type Fields, fieldsOf, logIn, type ServerLogin } from './subsonic-server.ts';

/** The largest page that the Subsonic API allows. */
const PAGE_ITEMS = '500';

/** Older servers send a list of one as a plain object, and a title such as "1979" as a number. */
const listIn = (parent: unknown, name: string): Fields[] => [fieldsOf(parent)[name] ?? []].flat().map(fieldsOf);
const textOf = (value: unknown): string => (typeof value === 'string' || typeof value === 'number' ? `${value}` : '');
const countOf = (value: unknown): number =>
  Number.isSafeInteger(Math.round(Number(value))) ? Math.max(0, Math.round(Number(value))) : 0;

/** Supysonic sends its local time without a time zone. Such a time is read in this computer's zone. */
function timeOf(value: unknown): number | undefined {
  const time = Date.parse(textOf(value));
  return time > 0 ? time : undefined;
}

const songOf = (song: Fields): ImportedSong => ({
  path: textOf(song['path']),
  title: textOf(song['title']),
  artist: textOf(song['artist']),
  album: textOf(song['album']),
  track: countOf(song['track']),
  durationMs: countOf(Number(song['duration']) * 1000),
  sizeBytes: countOf(song['size']),
});

function checkCount(count: number, most: number, what: string): void {
  if (count > most) throw new PeerError('TOO_LARGE', `the server lists more than ${plural(most, what)}`);
}

/** Yields each item of a paged list once. It stops at the first page with nothing new, since servers may shorten pages
 *  or ignore the offset. */
async function* paged(page: (offset: string) => Promise<Fields[]>): AsyncGenerator<Fields> {
  const seen = new Set<string>();
  for (let offset = 0, before = -1; seen.size > before;) {
    before = seen.size;
    const items = await page(String(offset));
    offset += items.length;
    checkCount(offset, IMPORT_SERVER_ITEMS_MAX, 'item');
    for (const item of items) {
      const id = textOf(item['id']);
      if (!seen.has(id)) yield item;
      seen.add(id);
    }
  }
}

function allAlbums(call: Call): AsyncGenerator<Fields> {
  const list = { type: 'alphabeticalByName', size: PAGE_ITEMS };
  return paged(async (offset) => listIn((await call('getAlbumList2', { ...list, offset }))['albumList2'], 'album'));
}

/** OpenSubsonic servers list every song for an empty search. Others have to be read album by album. */
async function* allSongs(call: Call): AsyncGenerator<Fields> {
  let isSearchable = false;
  const search = { query: '', artistCount: '0', albumCount: '0', songCount: PAGE_ITEMS };
  try {
    for await (const song of paged(async (songOffset) =>
      listIn((await call('search3', { ...search, songOffset }))['searchResult3'], 'song'),
    )) {
      isSearchable = true;
      yield song;
    }
  } catch (error) {
    if (isSearchable || codeOf(error) !== 'BAD_MESSAGE') throw error;
  }
  if (isSearchable) return;

  for await (const album of allAlbums(call))
    yield* listIn((await call('getAlbum', { id: textOf(album['id']) }))['album'], 'song');
}

async function* playlists(call: Call, user: string): AsyncGenerator<ImportRecord> {
  // The list includes other people's public playlists.
  const own = listIn((await call('getPlaylists'))['playlists'], 'playlist').filter(
    ({ owner }) => (textOf(owner) || user).toLowerCase() === user.toLowerCase(),
  );
  checkCount(own.length, IMPORT_PLAYLISTS_MAX, 'playlist');

  for (const { id, name, comment, public: isPublic } of own) {
    const songs = listIn((await call('getPlaylist', { id: textOf(id) }))['playlist'], 'entry').map(songOf);
    const isPrivate = isPublic !== true && isPublic !== 'true';
    yield { type: 'playlist', name: textOf(name), description: textOf(comment), isPrivate, songs };
  }
}

const isNamed = ({ name }: Fields): boolean => !isPlaceholder(textOf(name));

async function* stars(call: Call): AsyncGenerator<ImportRecord> {
  const { starred2 } = await call('getStarred2');
  for (const song of listIn(starred2, 'song')) {
    const at = timeOf(song['starred']);
    yield { type: 'like', song: songOf(song), ...(at && { at }) };
  }
  for (const { artist, name } of listIn(starred2, 'album').filter(isNamed))
    yield { type: 'likeAlbum', artist: textOf(artist), album: textOf(name) };
  for (const { name } of listIn(starred2, 'artist').filter(isNamed)) yield { type: 'likeArtist', artist: textOf(name) };
}

async function* albumRatings(call: Call): AsyncGenerator<ImportRecord> {
  try {
    for await (const album of allAlbums(call)) {
      const rating = countOf(album['userRating']);
      if (rating >= 1 && rating <= 5 && isNamed(album))
        yield { type: 'rateAlbum', artist: textOf(album['artist']), album: textOf(album['name']), rating };
    }
  } catch (error) {
    // A server that refuses to list albums may still list its songs.
    if (codeOf(error) !== 'BAD_MESSAGE') throw error;
  }
}

async function* songRecords(call: Call, onSong: (songs: number) => void): AsyncGenerator<ImportRecord> {
  let songs = 0;
  for await (const song of allSongs(call)) {
    checkCount((songs += 1), IMPORT_SERVER_ITEMS_MAX, 'song');
    onSong(songs);

    const rating = countOf(song['userRating']);
    const count = countOf(song['playCount']);
    const lastAt = timeOf(song['played']);
    if (rating >= 1 && rating <= 5) yield { type: 'rating', song: songOf(song), rating };
    if (count > 0) yield { type: 'playCount', song: songOf(song), count, ...(lastAt && { lastAt }) };

    const at = timeOf(song['created']);
    if (at && songs <= IMPORT_SERVER_DATES_MAX) yield { type: 'dateAdded', song: songOf(song), at };
  }
}

/** Reads everything before the upload starts, so that a slow server cannot make the upload time out. */
export async function readServer(login: ServerLogin, progress: Progress): Promise<string[]> {
  const { host } = login.address;
  progress.show(`Reading playlists and stars from ${host}`);
  const call = await logIn(login);

  const onSong = (songs: number): void => {
    if (songs % 100 === 0) progress.show(`Reading ratings and play counts from ${host}: ${plural(songs, 'song')}`);
  };

  const lines = [`${RECORDS_FILE_HEADER}\n`];
  let bytes = 0;
  for (const records of [playlists(call, login.user), stars(call), albumRatings(call), songRecords(call, onSong)]) {
    for await (const record of records) {
      const line = `${JSON.stringify(record)}\n`;
      bytes += Buffer.byteLength(line);
      if (bytes > IMPORT_FILE_BYTES_MAX)
        throw new PeerError('TOO_LARGE', `${host} has more than ${formatBytes(IMPORT_FILE_BYTES_MAX)} to import`);
      lines.push(line);
    }
  }
  return lines;
}
