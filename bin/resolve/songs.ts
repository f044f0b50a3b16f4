// The songs that somebody means by words or ids: one rule for every command that takes either. A song whose title is typed in full
// wins, then the best hit.
import type { SongJson } from '../../lib/api/songs.ts';
import { PeerError } from '../../lib/errors.ts';
import { shortId } from '../../lib/ids.ts';
import { isTypedName } from '../../lib/music/searched-names.ts';
import type { Client } from '../client.ts';
import { runHere } from '../output/advice.ts';
import { printable } from '../output/text.ts';
import { titleOf } from '../output/user-data.ts';
import { emptyLibraryHint } from './empty-library.ts';
import { scanFirst } from './scans.ts';

/** A whole song id, or the start of one as tables show it. */
const SONG_ID = /^[0-9a-f]{8,32}$/;
/** Taken at once from what words find. */
export const SONGS_MAX = 1_000;
/** Hits among which the title is looked for. */
const CANDIDATES = 100;
/** Other hits that are listed. */
const OTHERS_LISTED = 5;

export const looksLikeSongId = (word: string): boolean => SONG_ID.test(word);

/** Several ids, each a song; else the one that the words name, or all that they find.
 *  @throws PeerError NOT_FOUND, BAD_USAGE */
export async function chooseSongs(client: Client, words: readonly string[], { all }: { readonly all: boolean }): Promise<readonly SongJson[]> {
  if (words.length > 1 && words.every(looksLikeSongId)) {
    const songs = await Promise.all(words.map((word) => songById(client, word)));
    const missing = words.filter((_, i) => songs[i] === undefined);
    if (missing.length === 0) return songs as SongJson[];
    if (missing.length < words.length) throw new PeerError('NOT_FOUND', `song ID not found or ambiguous: ${missing.join(', ')}${await emptyLibraryHint(client)}`);
  }
  const asked = words.join(' ');
  const byId = await songById(client, asked);
  if (!byId) await scanFirst(client, asked, { wholeAlbum: all });

  const song = byId ?? (all ? undefined : await songNamed(client, asked));
  const songs = song ? [song] : all ? (await client.search(asked, SONGS_MAX)).songs : [];
  if (songs.length > 0) return songs;
  const hint = (await emptyLibraryHint(client)) || `; to list all songs, ${runHere('search')}`;
  throw new PeerError('NOT_FOUND', printable(`no song matches '${asked}'${hint}`));
}

/** Song that the words name. Other hits are listed on stderr, where no script reads them.
 *  @param among ids of the songs or recordings that count. Default: all
 *  @throws PeerError BAD_USAGE without words, since a search for nothing finds everything */
export async function songNamed(client: Client, words: string, among?: ReadonlySet<string>): Promise<SongJson | undefined> {
  if (words.trim() === '') throw new PeerError('BAD_USAGE', 'specify search terms or a song ID');
  const { songs, total } = await client.search(words, among ? SONGS_MAX : CANDIDATES);
  const found = among ? songs.filter(({ id, recordingId = id }) => among.has(id) || among.has(recordingId)) : songs;
  const { best, others, isExact } = bestSong(found, words);
  if (!best) return undefined;
  const count = among || isExact ? others.length : Math.max(others.length, (total ?? 0) - 1);
  if (count > 0) process.stderr.write(othersText(best, others, { words, count }));
  return best;
}

/** Songs whose title is typed in full, with or without the artist, go before all others. Their order decides between equals. */
export function bestSong(found: readonly SongJson[], words: string): { readonly best: SongJson | undefined; readonly others: readonly SongJson[]; readonly isExact: boolean } {
  const exact = found.filter(({ title, artist }) => [title, `${artist} ${title}`, `${title} ${artist}`].some((name) => isTypedName(name, words)));
  const [best, ...others] = exact.length > 0 ? exact : found;
  return { best, others, isExact: exact.length > 0 };
}

function othersText(best: SongJson, others: readonly SongJson[], { words, count }: { readonly words: string; readonly count: number }): string {
  const listed = others.slice(0, OTHERS_LISTED);
  const more = count - listed.length;
  const lines = [
    `Using ${titleAndAlbum(best)}. '${words}' also matches:`,
    ...listed.map((song) => `  ${shortId(song.id)}  ${titleAndAlbum(song)}`),
    ...(more > 0 ? [`  and ${more.toLocaleString('en')} more`] : []),
  ];
  return lines.map((line) => `${printable(line)}\n`).join('');
}

const titleAndAlbum = (song: SongJson): string => (song.album ? `${titleOf(song)} (${song.album})` : titleOf(song));

/** @returns undefined when it is none, which eight letters from a to f may also be */
export async function songById(client: Client, word: string): Promise<SongJson | undefined> {
  if (!looksLikeSongId(word)) return undefined;
  try {
    return await client.song(word);
  } catch (error) {
    if (error instanceof PeerError && error.code === 'NOT_FOUND') return undefined;
    throw error;
  }
}
