// Measures how many songs the matcher finds when they are named as stores name them, and what a miss costs.
//   node bench/library/store-titles.ts [SEED]
import { dirname, join } from 'node:path';
import type { Test } from 'tap';
import { contentId, type EpochId, type PeerId, type SongId } from '../../lib/ids.ts';
import { matchSongs } from '../../peer/library/playlist-files.ts';
import type { PlaylistEntry } from '../../peer/user-data/playlists/files/entries.ts';
import { FileStore } from '../../storage/file-store.ts';
import { Catalog } from '../../storage/library/catalog.ts';
import { plainName } from '../../lib/music/names.ts';
import { OperationStore } from '../../storage/operation-store.ts';
import { openReplica } from '../../test/fixtures/replica.ts';
import { CATALOG, readTable } from '../catalog-rows.ts';
import { operationOf } from '../foreign-songs.ts';
import { type Alteration, type Named, OTHER_RECORDING, SAME_RECORDING } from './store-alterations.ts';

interface Song extends Named {
  readonly album: string;
  readonly durationMs: number;
}

const SAME = 1_400;
const OTHER = 300;
const ABSENT = 300;
const MISSES = 50_000;
const BATCH = 5_000;
const seed = process.argv[2] ?? '1';

const nameOf = ({ artist, title }: Named): string => `${plainName(artist)} ${plainName(title)}`;
const shuffled = (file: string): Song[] =>
  readTable(join(dirname(CATALOG), file))
    .map(({ title = '', artist = '', album = '', duration }, i) => ({
      order: contentId(seed, `${i}`),
      song: { title, artist, album, durationMs: Math.round(Number(duration) * 1_000) || 0 },
    }))
    .sort((a, b) => (a.order < b.order ? -1 : 1))
    .flatMap(({ song }) => (song.title !== '' && song.artist !== '' ? song : []));

// Half of the titles come from each catalog, and the rest of both is in the library too.
const commercial = shuffled('chinook_tracks.csv');
const free = shuffled('freemusi_tracks.csv');
const half = (SAME + OTHER + ABSENT) / 2;
/** Adding "Live" to a song from a concert doesn't make it another recording, so those cases use studio songs. */
const isStudio = ({ title, album }: Song): boolean => !/\b(?:live|vivo|unplugged)\b/i.test(`${title} ${album}`);
const picked = Array.from({ length: 2 * half }, (_, i) => {
  const songs = i % 2 === 0 ? commercial : free;
  return songs.splice(i >= SAME && i < SAME + OTHER ? songs.findIndex(isStudio) : 0, 1)[0] as Song;
});
const rest = [...commercial, ...free];

/** The catalog's names for songs that were retagged without becoming another recording. */
const catalogNames = new Map<Song, string>();
const cases = picked.map((song, i) => {
  const list = i < SAME ? SAME_RECORDING : i < SAME + OTHER ? OTHER_RECORDING : [{ name: 'not in the library' }];
  const { name, store, file } = list[Math.floor(i / 2) % list.length] as Alteration;
  const guest = (rest.at(-1 - i) as Song).artist;
  const entry = { ...song, ...store?.(song, guest) };
  const tagged = i < SAME + OTHER ? { ...song, ...file?.(song, guest) } : undefined;
  if (tagged && i < SAME) catalogNames.set(tagged, nameOf(song));
  return { name, entry, tagged, original: song, isSame: i < SAME };
});
const songs = [...cases.flatMap(({ tagged }) => tagged ?? []), ...rest];

const origin = contentId<PeerId>('origin');
const epoch = contentId('epoch').slice(0, 16) as EpochId;
const byId = new Map<SongId, Song>();
const operations = songs.map((song, i) => {
  byId.set(contentId<SongId>(`song/${origin}/${i + 1}`), song);
  const row = [song.title, song.artist, song.album, '', 0, 0] as const;
  return operationOf(row, { origin, epoch, seq: i + 1 }, { durationMs: song.durationMs });
});
const closers: (() => Promise<void>)[] = [];
const test = { teardown: (close: () => Promise<void>) => void closers.push(close) } as Test;
const { self, database, store, replica } = await openReplica(test, OperationStore);
for (let first = 0; first < operations.length; first += 1_000)
  await replica.append(operations.slice(first, first + 1_000));
const catalog = new Catalog({ store, self, onError: console.error });
catalog.load();
await catalog.loaded;
const among = { files: new FileStore(database), catalog };

/** A song's fields in each kind of export. Other recordings keep the length, which is the harder case. */
const EXPORTS: Readonly<Record<string, (song: Song, i: number) => PlaylistEntry>> = {
  'with album and length': (song, i) => ({
    ...song,
    album: i % 3 === 0 ? `${song.album} (Deluxe Edition)` : song.album,
    durationMs: song.durationMs && song.durationMs + ((i % 5) - 2) * 900,
  }),
  'artist and title only': ({ artist, title }) => ({ artist, title }),
};

const percent = (part: number, whole: number): string => `${part} of ${whole} (${((100 * part) / whole).toFixed(2)}%)`;
console.log(`${songs.length} songs in the library, seed ${seed}`);
for (const [kind, exported] of Object.entries(EXPORTS)) {
  const found = await matchSongs(
    cases.map(({ entry }, i) => exported(entry, i)),
    among,
  );
  let right = 0;
  let wrong = 0;
  let namesakes = 0;
  for (const [i, { name, entry, tagged, original, isSame }] of cases.entries()) {
    const song = byId.get(found[i] as SongId);
    // The catalogs have some songs twice. An exact namesake counts as the song, unless its length shows otherwise.
    const isNamesake =
      song !== undefined && [nameOf(song), catalogNames.get(song)].includes(nameOf(isSame ? original : entry));
    const hasLength = !exported(entry, i).durationMs || Math.abs(entry.durationMs - (song?.durationMs ?? 0)) < 8_000;
    if (isNamesake && hasLength && song !== tagged) namesakes += 1;
    if (isNamesake && hasLength) right += Number(isSame);
    else if (song !== undefined || isSame) {
      wrong += Number(song !== undefined);
      const result = song ? `WRONG: ${song.artist} | ${song.title} | ${song.album}` : 'missed';
      console.log(`  [${name}] ${entry.artist} | ${entry.title} | ${entry.album} -> ${result}`);
    }
  }
  console.log(
    `${kind}: matched ${percent(right, SAME)}, wrongly ${percent(wrong, cases.length)}; ${namesakes} namesakes`,
  );
}

const cpuBefore = process.cpuUsage();
for (let first = 0; first < MISSES; first += BATCH) {
  const some = Array.from({ length: BATCH }, (_, i) => rest[(first + i) % rest.length] as Song);
  await matchSongs(
    some.map(({ artist, title }) => ({ artist, title: `${title} Again - 2011 Remaster` })),
    among,
  );
}
const { user, system } = process.cpuUsage(cpuBefore);
console.log(`${MISSES} missing songs by artists in the library: ${Math.round((user + system) / 1_000)} ms of CPU`);
await catalog.close();
for (const close of closers) await close();
