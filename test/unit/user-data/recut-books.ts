// A book keeps its place when it is cut into other files.
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { bookmarkedMsOf, progressOf, recordingOf, saveProgress } from '../../../peer/library/progress.ts';
import { bookmarksJson } from '../../../peer/playback/bookmarks-json.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { savedInCurrentCuts } from '../../../peer/user-data/queues/current-cuts.ts';
import { formerIdsOf } from '../../../storage/library/former-ids/ids-before-retags.ts';
import { backupOf, restore } from '../../fixtures/backups/backups.ts';
import { albumFiles, deleted, file, type FileOptions, libraryWith, putFiles } from '../../fixtures/parts/library.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';

type Files = readonly FileDescription[];

const ANNA = profileNamed('Anna');
const WEIR = { album: 'The Weir', genre: ['Audiobook'] };
const CHAPTERS = [0, 100_000, 200_000].map((startMs) => ({ startMs, title: '' }));

const PARTS = albumFiles(['Ebb', 'Slack', 'Flood'], { ...WEIR, durationMs: 100_000 });
const HALVES = albumFiles(['First', 'Second'], { ...WEIR, durationMs: 150_000, codec: 'flac' });
const whole = (options: FileOptions = {}): Files => [
  file('The Weir', { ...WEIR, durationMs: 300_000, codec: 'aac', chapters: CHAPTERS, ...options }),
];
const WHOLE = whole();
const SONG = file('Song');

const ALL = [...PARTS, ...HALVES, ...WHOLE, SONG];
const idOf = (title: string): SongId => ALL.find(({ tags }) => tags.title === title)!.song;
const titleOf = (id: string): string | undefined => ALL.find(({ song }) => song === id)?.tags.title;

function house(first: Files) {
  const library = libraryWith([...first, SONG]);
  const here = peopleInMemory({ knowsSong: () => true, onError: t.error, recordings: () => library.recordings });
  const stores = { people: here.people, library };
  let files = first;

  async function save(titles: readonly string[], place: { positionMs: number; isFinished?: boolean }): Promise<void> {
    const reports = titles.map((title) => ({ ...place, recording: recordingOf(idOf(title), library)! }));
    await saveProgress(ANNA, stores, (progress) => progress.addAll(reports));
    await here.people.settled();
  }

  return {
    ...here,
    ownLibrary: library,
    hear: (title: string, seconds: number) => save([title], { positionMs: seconds * 1_000 }),
    mark: (isFinished: boolean, some = files) =>
      save(
        some.map(({ tags }) => tags.title),
        { positionMs: 0, isFinished },
      ),
    replaceWith(next: Files): void {
      for (const old of files) putFiles(library, old.song, [deleted(old)]);
      for (const added of (files = next)) putFiles(library, added.song, [added]);
    },
    continues(): string {
      const progress = progressOf(ANNA.profile, stores);
      const recordings = progress.partsOf(recordingOf(files[0]?.song, library)!);
      const { at, isBegun, parts } = progress.in(recordings);
      if (!isBegun || at < 0) return isBegun ? 'finished' : 'not begun';
      return `${titleOf(recordings[at]!.id)} ${Math.round(parts[at]!.heardMs / 1_000)}`;
    },
    async listed(): Promise<unknown[]> {
      const { bookmarks, finished } = await bookmarksJson(ANNA.profile, stores);
      const places = bookmarks.map(({ songIds, resumeMs }) => `${titleOf(songIds[0]!)} ${resumeMs / 1_000}`);
      return [places, finished.map(({ songIds }) => titleOf(songIds[0]!))];
    },
  };
}

t.test('a book continues at the same moment through every new cut, and nothing is written for that', async (t) => {
  const { hear, replaceWith, continues, listed, written, people } = house(PARTS);
  await hear('Slack', 70);
  const writes = written.length;
  replaceWith(WHOLE);
  t.equal(continues(), 'The Weir 170');
  t.equal(bookmarkedMsOf(people, ANNA.profile, idOf('The Weir')), 170_000);

  replaceWith(HALVES);
  t.equal(continues(), 'Second 20');
  t.equal(written.length, writes);

  await hear('Second', 100);
  replaceWith(PARTS);
  t.equal(continues(), 'Flood 50', 'the latest place wins when the first files return');
  t.same(await listed(), [
    ['Flood 50', 'The Weir 250', 'Second 100'],
    ['Ebb', 'Slack', 'First'],
  ]);
});

t.test('a device that has the former files reads and moves the place in them', async (t) => {
  const { hear, replaceWith, continues, listed } = house(PARTS);
  replaceWith(WHOLE);
  await hear('The Weir', 130);
  t.same(await listed(), [['The Weir 130', 'Slack 30'], ['Ebb']]);

  await hear('Slack', 100);
  t.equal(continues(), 'The Weir 200');
  await hear('Flood', 100);
  t.equal(continues(), 'finished');
});

t.test('a finished book stays finished, and the mark can be taken back in either cut', async (t) => {
  for (const [before, after, title, seconds, expected] of [
    [PARTS, WHOLE, 'Slack', 70, 'The Weir 170'],
    [WHOLE, PARTS, 'The Weir', 170, 'Slack 70'],
  ] as const) {
    const { hear, mark, replaceWith, continues } = house(before);
    await hear(title, seconds);
    await mark(true);
    replaceWith(after);
    t.equal(continues(), 'finished');
    await mark(false);
    t.equal(continues(), expected);
    await mark(false);
    t.equal(continues(), 'not begun');
  }

  const { hear, mark, replaceWith, continues, listed } = house(WHOLE);
  await hear('The Weir', 250);
  replaceWith(PARTS);
  await mark(false, PARTS.slice(0, 1));
  t.equal(continues(), 'Flood 50', 'unticking one part keeps the place');
  t.same((await listed())[1], ['Slack']);
});

t.test('only files of the same book and length take the place', async (t) => {
  for (const [what, next, expected] of [
    ['padding', whole({ durationMs: 300_400 }), 'The Weir 170'],
    ['a file without chapters', whole({ chapters: [] }), 'The Weir 170'],
    ['an abridged book', whole({ durationMs: 280_000 }), 'not begun'],
    ['another title', whole({ album: 'The Mill' }), 'not begun'],
    ['another author', whole({ artist: 'Ben Ash' }), 'not begun'],
  ] as const) {
    const { hear, replaceWith, continues } = house(PARTS);
    await hear('Slack', 70);
    replaceWith(next);
    t.equal(continues(), expected, what);
  }

  const { hear, replaceWith, continues } = house(HALVES);
  await hear('Second', 70);
  replaceWith(HALVES.slice(0, 1));
  t.equal(continues(), 'not begun', 'a deleted half is no cut of the other');
});

t.test('the place stays when only one cut is renamed', async (t) => {
  const renamed = (files: Files): Files =>
    files.map((before) => {
      const after = { ...before, tags: { ...before.tags, album: 'Rivers 1' } };
      return { ...after, details: { ...after.details, ...formerIdsOf({ before, after }) } };
    });

  for (const [what, first, ...later] of [
    ['the new file', PARTS, WHOLE, renamed(WHOLE)],
    ['the former files', renamed(PARTS), WHOLE],
  ] as const) {
    const { hear, replaceWith, continues, listed } = house(first);
    await hear('Slack', 70);
    for (const files of later) replaceWith(files);
    t.equal(continues(), 'The Weir 170', what);
    t.match(await listed(), [['The Weir 170']], what);
  }
});

t.test('a queue gets the current files, between its other songs', async (t) => {
  const converted = (before: Files, after: Files, titles: string[], index: number, positionMs: number) => {
    const { replaceWith, ownLibrary: library } = house(before);
    replaceWith(after);
    const saved = savedInCurrentCuts({ songs: titles.map(idOf), index, positionMs }, library.recordings);
    return [saved.songs.map(titleOf).join(), saved.index, saved.positionMs];
  };
  t.same(converted(PARTS, WHOLE, ['Ebb', 'Slack', 'Flood', 'Song'], 1, 70_000), ['The Weir,Song', 0, 170_000]);
  t.same(converted(PARTS, WHOLE, ['Ebb', 'Slack', 'Flood', 'Song'], 3, 5_000), ['The Weir,Song', 1, 5_000]);
  t.same(converted(WHOLE, PARTS, ['Song', 'The Weir'], 1, 170_000), ['Song,Ebb,Slack,Flood', 2, 70_000]);
  t.same(converted(HALVES, PARTS, ['Second'], 0, 0), ['Slack,Flood', 0, 50_000]);
});

t.test('a new cut leaves a song between two parts on its side, and the rest of the book ahead', async (t) => {
  for (const [before, after, titles, index, positionMs, expected] of [
    [PARTS, WHOLE, 'Ebb,Song,Slack,Flood', 1, 5_000, ['Song,The Weir', 0, 5_000]],
    [PARTS, WHOLE, 'Ebb,Song,Slack,Flood', 2, 5_000, ['Song,The Weir', 1, 105_000]],
    [PARTS, WHOLE, 'Ebb,Song,Slack,Flood', 0, 5_000, ['The Weir,Song', 0, 5_000]],
    [PARTS, WHOLE, 'The Weir,Song,Slack', 1, 5_000, ['The Weir,Song,The Weir', 1, 5_000]],
    [PARTS, WHOLE, 'The Weir,Slack,Song', 1, 5_000, ['The Weir,Song', 0, 105_000]],
    [HALVES, PARTS, 'First,Song,Second', 1, 5_000, ['Ebb,Song,Slack,Flood', 1, 5_000]],
    [PARTS, HALVES, 'Ebb,Slack,Song,Flood', 2, 5_000, ['First,Song,Second', 1, 5_000]],
  ] as const) {
    const { replaceWith, ownLibrary: library } = house(before);
    replaceWith(after);
    const saved = savedInCurrentCuts({ songs: titles.split(',').map(idOf), index, positionMs }, library.recordings);
    t.same([saved.songs.map(titleOf).join(), saved.index, saved.positionMs], expected, `${titles} at ${index}`);
  }
});

t.test('a backup restores the place in a house that never had the former files', async (t) => {
  for (const [seconds, expected] of [
    [70, 'The Weir 270'],
    [100, 'finished'],
  ] as const) {
    const old = house(PARTS);
    await old.hear('Flood', seconds);
    old.replaceWith(WHOLE);
    const backup = await backupOf(old);
    t.same((await restore(old, backup)).keys, [], 'its own house lacks nothing');

    const fresh = house(WHOLE);
    await restore(fresh, backup);
    await fresh.people.settled();
    t.equal(fresh.continues(), expected);
  }
});
