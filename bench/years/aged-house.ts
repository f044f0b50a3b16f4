// Generates a house of five people after some years of use. Its 20,000 songs are tiny files that have been scanned and
// analysed, and its user data arrives by restoring a backup. The same age always gives the same house, except that its
// history ends today.
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gzipSync } from 'node:zlib';
import type { MergedJson } from '../../lib/api/recovery.ts';
import type { SongListJson } from '../../lib/api/song-list.ts';
import { contentId } from '../../lib/ids.ts';
import { HTTP_PAGE_SONGS_MAX } from '../../lib/limits.ts';
import { integerBetween, type Random, seededRandom } from '../../lib/random.ts';
import { positionsBetween } from '../../peer/user-data/playlists/position.ts';
import { id3v2 } from '../../test/fixtures/audio.ts';
import { PROGRAM, startProgram } from '../program.ts';
import { analyseInstantly } from '../scale/analysis.ts';
import { downloadJson } from '../scale/cost.ts';
import { randomFrames } from '../songs.ts';

export const NETWORK = 'bench-years';
export const PEOPLE = ['Anna', 'Ben', 'Carla', 'David', 'Eva'] as const;
/** Many titles contain this word. */
export const SEARCH_WORD = 'river';

export const SONGS = 20_000;
const SOUND_BYTES = 2_000;
const SONGS_PER_ALBUM = 10;
const ALBUMS_PER_ARTIST = 4;
const PER_YEAR = { plays: 50_000, playlists: 50, likes: 1_000 };
const DAY_MS = 24 * 60 * 60_000;
const YEAR_MS = 365 * DAY_MS;
export const TODAY_MS = Date.now() - (Date.now() % DAY_MS);

const WORDS =
  `${SEARCH_WORD} night blue golden summer heart road light winter city ocean fire quiet morning paper silver
  garden dream rain shadow north electric slow wild home dance stone glass moon train velvet harbour`.split(/\s+/);
const GENRES = ['Rock', 'Pop', 'Jazz', 'Electronic', 'Folk', 'Classical', 'Hip-Hop', 'Soul', 'Blues', 'Metal'];

export const SMART_RULES: readonly object[] = [
  {
    all: [{ field: 'plays', op: 'moreThan', value: 2 }],
    order: [{ by: 'plays', descending: true }],
    limit: { songs: 100 },
  },
  { all: [{ field: 'heard', op: 'notInTheLast', value: 180 }], order: [{ by: 'random' }], limit: { songs: 200 } },
  { all: [{ field: 'starred', op: 'is', value: true }] },
  { all: [{ field: 'genre', op: 'is', value: 'Jazz' }] },
  { all: [{ field: 'year', op: 'between', value: [1980, 1989] }] },
];

/** A PNG of one pixel. Bytes after its end make each album's cover different. */
const PIXEL = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);

export type Song = SongListJson['songs'][number];

const pick = <T>(random: Random, values: readonly T[]): T => values[Math.floor(random() * values.length)] as T;
const halfId = (name: string): string => contentId(name).slice(0, 16);

function nameOf(seed: number, words: number): string {
  const random = seededRandom(seed);
  return Array.from({ length: words }, () => pick(random, WORDS).replace(/^./, (first) => first.toUpperCase())).join(
    ' ',
  );
}

function writeMusic(music: string, songs: number): void {
  for (let index = 0; index < songs; index++) {
    const albumIndex = Math.floor(index / SONGS_PER_ALBUM);
    const artistIndex = Math.floor(albumIndex / ALBUMS_PER_ARTIST);
    const artist = `${nameOf(2 * SONGS + artistIndex, 2)} ${artistIndex}`;
    const tags = id3v2({
      title: `${nameOf(index, 3)} ${index}`,
      artist,
      album: `${nameOf(SONGS + albumIndex, 2)} ${albumIndex}`,
      track: 1 + (index % SONGS_PER_ALBUM),
      year: 1965 + (albumIndex % 60),
      genre: GENRES[artistIndex % GENRES.length] as string,
      cover: Buffer.concat([PIXEL, Buffer.from(String(albumIndex))]),
    });
    const folder = join(music, artist, String(albumIndex));
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, `${index}.mp3`), Buffer.concat([tags, randomFrames(index, SOUND_BYTES)]));
  }
}

function* recordsOf(library: readonly Song[], years: number): Generator<object> {
  const random = seededRandom(82);
  // Everyone has favourites of their own: a tenth of the songs get almost half of a person's plays.
  const favourite = (person: number): Song =>
    library[(Math.floor(random() ** 3 * library.length) * 7_919 + person * 4_001) % library.length] as Song;
  const someTime = (): number => TODAY_MS - Math.floor(random() * years * YEAR_MS);
  const profileOf = (index: number): string => (PEOPLE[index % PEOPLE.length] as string).toLowerCase();
  const playlist = (name: string, index: number): object => ({
    type: 'playlist',
    id: contentId(`playlist/${name}`),
    profile: profileOf(index),
    name,
    createdAtMs: someTime(),
    visibility: 'collaborative',
    comment: '',
    cover: '',
  });

  for (const name of PEOPLE) yield { type: 'profile', name, privateListening: false, usedForRecommendations: true };

  for (let index = 0; index < years * PER_YEAR.playlists; index++) {
    // Most playlists are short, and every tenth is long. The average is 98 entries.
    const length = index % 10 === 9 ? integerBetween(random, 430, 630) : integerBetween(random, 10, 90);
    const items = (positionsBetween(null, null, length) ?? []).map((position, entry) => ({
      id: halfId(`entry/${index}/${entry}`),
      song: pick(random, library).id,
      position,
      addedAtMs: someTime(),
    }));
    yield { ...playlist(`${nameOf(index, 2)} ${index}`, index + Math.floor(index / 10)), rules: null, items };
  }

  // Five smart playlists after one year, and 25 after ten.
  for (let index = 0; index < Math.round(5 * years ** 0.7); index++) {
    const rules = SMART_RULES[(index + Math.floor(index / PEOPLE.length)) % SMART_RULES.length];
    yield { ...playlist(`Smart ${index}`, index), rules, items: [] };
  }

  for (const person of PEOPLE.keys()) {
    const likes = Array.from({ length: (years * PER_YEAR.likes) / PEOPLE.length }, () => favourite(person).id);
    for (const id of new Set(likes))
      yield { type: 'like', profile: profileOf(person), what: 'song', id, name: '', value: someTime() };
  }

  // A real backup lists plays by person and song, not by time.
  for (const person of PEOPLE.keys()) {
    const played = Array.from({ length: (years * PER_YEAR.plays) / PEOPLE.length }, () => favourite(person));
    for (const [index, { id: song }] of played.sort((a, b) => (a.id < b.id ? -1 : 1)).entries()) {
      const id = index.toString(16).padStart(16, '0');
      yield { type: 'play', profile: profileOf(person), song, id, atMs: someTime(), listenedMs: 200_000 };
    }
  }

  for (const { id, title, artist, album, durationMs } of library)
    yield { type: 'song', id, title, artist, album, durationMs };
}

/** Writes the music, and a data folder that shares it and has no user data yet. Its network is `NETWORK`. */
export async function writeLibrary(
  { music, data }: { readonly music: string; readonly data: string },
  songs: number = SONGS,
): Promise<readonly Song[]> {
  writeMusic(music, songs);
  const library: Song[] = [];
  const peer = await startProgram([music, '--data', data, '--network', NETWORK]);
  try {
    await peer.event('scanned');
    for (let offset = 0; offset < songs; offset += HTTP_PAGE_SONGS_MAX) {
      const url = `${peer.http}/api/songs?limit=${HTTP_PAGE_SONGS_MAX}&offset=${offset}`;
      library.push(...(await downloadJson<SongListJson>(url)).songs);
    }
  } finally {
    await peer.stop();
  }
  if (library.length !== songs) throw new Error(`the scan found ${library.length} of ${songs} songs`);
  await analyseInstantly(data, { network: NETWORK, files: songs });
  return library;
}

/** Writes the backup of a house of this age, which may be a fraction of a year. */
export const writeBackup = (path: string, library: readonly Song[], years: number): void =>
  writeRecords(path, [...recordsOf(library, years)]);

export function writeRecords(path: string, records: readonly object[]): void {
  const header = { format: 'spotify-peer-backup', version: 1, createdAtMs: TODAY_MS };
  const lines = [header, ...records, { type: 'end', records: records.length }];
  writeFileSync(path, gzipSync(lines.map((line) => `${JSON.stringify(line)}\n`).join(''), { level: 1 }));
}

/** Runs `restore --backup` for the peer that is running on this data folder. */
export async function restoreBackup(data: string, path: string): Promise<MergedJson> {
  const args = [PROGRAM, 'restore', '--backup', path, '--data', data, '--yes', '--json'];
  return JSON.parse((await promisify(execFile)(process.execPath, args)).stdout) as MergedJson;
}
