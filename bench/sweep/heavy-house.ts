// Generates a heavy listener's house: one computer with files of its own, a long podcast, books, shown folders, a library
// for children, and years of plays, likes and playlists. The house is kept between runs, so start peers on a copy.
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { Client } from '../../bin/client.ts';
import { GROUP_BASE } from '../../discovery/group.ts';
import type { SongListJson } from '../../lib/api/song-list.ts';
import { contentId } from '../../lib/ids.ts';
import { HTTP_PAGE_SONGS_MAX } from '../../lib/limits.ts';
import { integerBetween, seededRandom } from '../../lib/random.ts';
import { positionsBetween } from '../../peer/user-data/playlists/position.ts';
import { type FixtureTags, id3v2 } from '../../test/fixtures/audio.ts';
import { type Started, startProgram } from '../program.ts';
import { analyseInstantly } from '../scale/analysis.ts';
import { downloadJson, untilQuiet } from '../scale/cost.ts';
import { pathOf, writeMusic } from '../scale/music-folder.ts';
import { randomFrames } from '../songs.ts';
import { restoreBackup, SMART_RULES, type Song, TODAY_MS, writeRecords } from '../years/aged-house.ts';

export const NETWORK = 'bench-sweep';
export const LISTENER = 'Anna';
export const NAMES = { podcast: 'Night Owls', library: 'Kids', longPlaylist: 'Long 0', smartPlaylist: 'Smart 0' };

/** Two benchmarks that run at once would otherwise find each other's copies of the house, and merge them. */
export const groupOf = (copy: number): string => `${GROUP_BASE}:${20_000 + ((8 * process.pid + copy) % 10_000)}`;
export const GROUP = groupOf(0);
const SOUND_BYTES = 2_000;
const PLAYS = 80_000;
const PLAYLISTS = { short: 100, long: 3, longSongs: 5_000 };
const PARTS_PER_BOOK = 10;
/** Shares of the library. */
const SHARE = { episodes: 0.02, bookParts: 0.02, kids: 0.02, liked: 0.056, playlistFiles: 0.001 };
const HISTORY_MS = 8 * 365 * 24 * 60 * 60_000;

export interface HeavyHouse {
  readonly music: string;
  readonly data: string;
  /** The command line that runs it. Default: this build's. */
  readonly program?: string;
  /** Keeps it apart from the benchmark's other copies. */
  readonly group?: string;
  /** Further options of `start`. */
  readonly args?: readonly string[];
}

/** @returns how many of the songs are music */
function writeFiles(root: string, songs: number): number {
  const count = (share: number): number => Math.ceil(share * songs);
  let next = songs - count(SHARE.episodes) - count(SHARE.bookParts) - count(SHARE.kids);
  const musicSongs = next;
  const write = (path: string, content: string | Buffer): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
  };
  const writeSong = (path: string, tags: FixtureTags): void =>
    write(path, Buffer.concat([id3v2(tags), randomFrames(next++, SOUND_BYTES)]));

  writeMusic(root, { count: musicSongs, soundBytes: SOUND_BYTES });
  for (let i = 1; i <= count(SHARE.episodes); i++) {
    const tags = { title: `Episode ${i}`, artist: 'Owl Radio', album: NAMES.podcast, track: i, genre: 'Podcast' };
    writeSong(`Podcasts/${NAMES.podcast}/${i}.mp3`, tags);
  }
  for (let i = 0; i < count(SHARE.bookParts); i++) {
    const book = Math.floor(i / PARTS_PER_BOOK);
    const track = 1 + (i % PARTS_PER_BOOK);
    const tags = { title: `Part ${track}`, artist: `Author ${book % 40}`, album: `Book ${book}`, track };
    writeSong(`Audiobooks/${tags.artist}/${tags.album}/${track}.mp3`, { ...tags, genre: 'Audiobook' });
  }
  for (let i = 0; i < count(SHARE.kids); i++) {
    const tags = { title: `Rhyme ${i}`, artist: 'The Ducklings', album: `Rhymes ${Math.floor(i / 20)}` };
    writeSong(`${NAMES.library}/${tags.album}/${i}.mp3`, { ...tags, track: 1 + (i % 20) });
  }
  for (let i = 0; i < count(SHARE.playlistFiles); i++) {
    const paths = Array.from({ length: 30 }, (_, entry) => pathOf(root, (i * 997 + entry * 31) % musicSongs));
    write(`Playlists/${i}.m3u`, paths.map((path) => relative(join(root, 'Playlists'), path)).join('\n'));
  }
  return musicSongs;
}

function* userData(library: readonly Song[]): Generator<object> {
  const random = seededRandom(151);
  const profile = LISTENER.toLowerCase();
  const someTime = (): number => TODAY_MS - Math.floor(random() * HISTORY_MS);
  // As after a long imported history, the plays are spread over tens of thousands of songs.
  const favourite = (): string =>
    (library[(Math.floor(random() ** 2 * library.length) * 7_919) % library.length] as Song).id;
  const playlist = (name: string, songs: number, rules: object | null = null): object => ({
    type: 'playlist',
    id: contentId(`playlist/${name}`),
    profile,
    name,
    createdAtMs: someTime(),
    visibility: 'collaborative',
    comment: '',
    rules,
    items: (positionsBetween(null, null, songs) ?? []).map((position, entry) => ({
      id: contentId(`${name}/${entry}`).slice(0, 16),
      song: (library[integerBetween(random, 0, library.length - 1)] as Song).id,
      position,
      addedAtMs: someTime(),
    })),
  });

  yield { type: 'profile', name: LISTENER, privateListening: false, usedForRecommendations: true };
  for (let i = 0; i < PLAYLISTS.short; i++) yield playlist(`Short ${i}`, integerBetween(random, 10, 190));
  for (let i = 0; i < PLAYLISTS.long; i++) yield playlist(`Long ${i}`, PLAYLISTS.longSongs);
  for (const [i, rules] of SMART_RULES.entries()) yield playlist(`Smart ${i}`, 0, rules);

  const liked = new Set<string>();
  while (liked.size < SHARE.liked * library.length) liked.add(favourite());
  for (const id of liked) yield { type: 'like', profile, what: 'song', id, name: '', value: someTime() };

  for (const [i, song] of Array.from({ length: PLAYS }, favourite).sort().entries())
    yield { type: 'play', profile, song, id: i.toString(16).padStart(16, '0'), atMs: someTime(), listenedMs: 200_000 };
  for (const { id: song, genre } of library)
    if (/Podcast|Audiobook/.test(genre.join()) && random() < 0.6)
      yield { type: 'finished', profile, song, finishedAtMs: someTime() };

  for (const { id, title, artist, album, durationMs } of library)
    yield { type: 'song', id, title, artist, album, durationMs };
}

async function allSongs(http: string): Promise<Song[]> {
  const songs: Song[] = [];
  for (;;) {
    const page = await downloadJson<SongListJson>(
      `${http}/api/songs?limit=${HTTP_PAGE_SONGS_MAX}&offset=${songs.length}`,
    );
    if (page.songs.length === 0) return songs;
    songs.push(...page.songs);
  }
}

/** Starts a peer, and waits until it has looked at its files and done the work that follows. */
export async function withHeavyPeer<T>(
  { music, data, program, args = [], group = GROUP }: HeavyHouse,
  work: (peer: Started) => Promise<T>,
  env: NodeJS.ProcessEnv = {},
): Promise<T> {
  const options = ['--data', data, '--network', NETWORK, '--group', group, ...args];
  const peer = await startProgram([music, ...options], env, [], program);
  try {
    await peer.event('scanned');
    await untilQuiet(peer.child);
    return await work(peer);
  } finally {
    await peer.stop();
  }
}

async function generate(house: HeavyHouse, songs: number): Promise<void> {
  const { music, data } = house;
  const musicSongs = writeFiles(music, songs);
  await withHeavyPeer(house, async ({ http, child }) => {
    const backup = `${data}.jsonl.gz`;
    writeRecords(backup, [...userData(await allSongs(http))]);
    await restoreBackup(data, backup);

    const client = await Client.local(data);
    await client.api('POST /api/folders/show', { body: { path: music, isShown: true } });
    await client.api('POST /api/folders/library', { body: { path: join(music, NAMES.library), name: NAMES.library } });
    await untilQuiet(child);
  });
  await analyseInstantly(data, { network: NETWORK, files: musicSongs });
  // This start saves the snapshot that later ones begin with.
  await withHeavyPeer(house, async () => undefined);
}

/** A fresh copy of the house's data folder, inside `scratch`. The music is shared, and must not be changed. */
export async function heavyHouse(songs: number, scratch: string): Promise<HeavyHouse> {
  const folder = join(tmpdir(), 'spotify-peer-bench-sweep', String(songs));
  const kept = { music: join(folder, 'music'), data: join(folder, 'data') };
  const mark = join(folder, 'complete');
  if (!existsSync(mark)) {
    rmSync(folder, { recursive: true, force: true });
    await generate(kept, songs);
    writeFileSync(mark, '');
  }

  const data = mkdtempSync(join(scratch, 'data-'));
  cpSync(kept.data, data, { recursive: true });
  return { music: kept.music, data };
}
