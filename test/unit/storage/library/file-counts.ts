// The number of files that one computer has of a song, and the part of a register that it comes from.
import t from 'tap';
import { contentId, type PeerId } from '../../../../lib/ids.ts';
import { TIMES_STORED_MAX } from '../../../../lib/limits.ts';
import { decodeHolding, encodeHolding, type FileDescription } from '../../../../lib/music/song.ts';
import { withTimesStored } from '../../../../peer/replication/stored-descriptions.ts';
import { mostFilesOnOneComputer } from '../../../../storage/library/file-counts.ts';
import type { Library } from '../../../../storage/library/library.ts';
import type { KnownFile } from '../../../../storage/scanner/known-file.ts';
import { deleted, emptyLibrary, file } from '../../../fixtures/parts/library.ts';

const ATTIC = contentId<PeerId>('attic');
const HALL = contentId<PeerId>('hall');
type Held = readonly [computer: PeerId, description: FileDescription];

const mp3 = file('Heron');
const flac = file('Heron, lossless', { title: 'Heron', codec: 'flac' });
const twice = { ...mp3, timesStored: 2 };

function put(library: Library, ...held: Held[]): Library {
  for (const audio of new Set(held.map(([, { song }]) => song))) {
    const holdings = held.map(([origin, description]) => ({ origin, description }));
    library.put(
      audio,
      holdings.filter(({ description }) => description.song === audio),
    );
  }
  Array.from(library.regroup());
  return library;
}

const countsIn = (library: Library): number[] =>
  Array.from(library.songs, (track) => mostFilesOnOneComputer(library, track)).sort();
const countsOf = (...held: Held[]): number[] => countsIn(put(emptyLibrary(), ...held));

t.test('formats, differently tagged files and identical files add up on one computer', async (t) => {
  t.same(countsOf([ATTIC, mp3], [ATTIC, flac]), [2]);
  t.same(countsOf([ATTIC, mp3], [ATTIC, file('Heron', { comment: 'Again' })]), [2]);
  t.same(countsOf([ATTIC, twice], [ATTIC, flac], [HALL, flac]), [3]);
});

t.test('other computers, other albums, deleted files and cue tracks do not count', async (t) => {
  t.same(countsOf([ATTIC, mp3], [HALL, mp3]), [1]);
  t.same(countsOf([ATTIC, mp3], [HALL, flac]), [1]);
  t.same(countsOf([ATTIC, mp3], [ATTIC, deleted(file('Heron', { comment: 'Again' }))]), [1]);

  const best = [{}, { comment: 'Again' }].map((tags): Held => [ATTIC, file('Heron', { album: 'The Best', ...tags })]);
  t.same(countsOf([ATTIC, file('Heron', { year: 1990 })], ...best), [1, 2]);

  const track = { ...mp3, excerpt: { index: 1, startFrames: 0, endFrames: null } };
  t.same(countsOf([ATTIC, twice], [ATTIC, track]), [0]);
});

t.test('a track counts as changed exactly when its number of files may have', async (t) => {
  const library = put(emptyLibrary(), [ATTIC, mp3]);
  const isNotedAfter = (...held: Held[]): boolean => {
    const { version } = library;
    const [track] = put(library, ...held).songs;
    return library.changesSince(version)?.songs.has(track?.row ?? 0) === true;
  };

  t.notOk(isNotedAfter([ATTIC, mp3], [HALL, mp3]), 'a second computer changes nothing');
  t.ok(isNotedAfter([ATTIC, twice], [HALL, mp3]));
  t.ok(isNotedAfter([ATTIC, mp3]));
  put(library, [HALL, flac]);
  t.ok(isNotedAfter([ATTIC, mp3], [HALL, mp3]), 'the lesser format arrives beside the listed one');
  t.same(countsIn(library), [2]);
});

t.test('only a file that is stored several times has a count in its register', async (t) => {
  const storedAt = (...inodes: number[]): FileDescription =>
    withTimesStored(
      mp3,
      inodes.map((inode, i) => ({ inode, path: `/music/${i}.mp3` }) as KnownFile),
    );
  const announced = (description: FileDescription) => decodeHolding(mp3, encodeHolding(description)).timesStored;

  t.same(encodeHolding(storedAt(7, 7)), encodeHolding(mp3), 'links share an inode');
  t.equal(announced(storedAt(7, 7, 8)), 2);
  t.equal(announced(storedAt(0, 0)), 2, 'inode 0 is unknown');
  t.equal(announced({ ...mp3, timesStored: 2 ** 40 }), TIMES_STORED_MAX);
  t.equal(announced({ ...mp3, timesStored: -1 }), undefined);
});
