// A book with a cue sheet is listed as its file, and the ids of its tracks lead there.
import t from 'tap';
import type { SongId } from '../../../../lib/ids.ts';
import { CUE_FRAMES_PER_SECOND, type FileDescription } from '../../../../lib/music/song.ts';
import type { Correction, Corrections } from '../../../../storage/library/correction.ts';
import { cueTrackId } from '../../../../storage/library/entries.ts';
import type { Library } from '../../../../storage/library/library.ts';
import { albumIdOf, artistIdOf } from '../../../../storage/library/names.ts';
import { fingerprintsOf } from '../../../../storage/library/replaced-tags.ts';
import { describeCueBook, type SheetTracks } from '../../../../storage/library/spoken/cue-book.ts';
import { inPlayingOrder } from '../../../../storage/library/track-order.ts';
import { deleted, file, type FileOptions, libraryWith, putFiles } from '../../../fixtures/parts/library.ts';

const MINUTE = 60 * CUE_FRAMES_PER_SECOND;
const UNTAGGED: FileOptions = { title: 'rip', artist: '', album: '', track: 0, folder: 'books', guessed: ['title'] };
const SHEET: FileOptions = { album: 'Gale', artist: 'Edith Crane', albumArtist: 'Edith Crane', genre: ['Audiobook'] };

/** A file and its tracks, which last a minute each. */
function ripped(audio: string, sheet: FileOptions = {}, own: FileOptions = {}, count = 3) {
  const whole = file(audio, { ...UNTAGGED, durationMs: count * 60_000, ...own });
  const tracks = Array.from({ length: count }, (_, i): FileDescription => {
    const options = { ...SHEET, title: `Part ${i + 1}`, track: i + 1, tracks: count, folder: 'books', ...sheet };
    const { tags, details } = file(audio, options);
    const excerpt = { index: i + 1, startFrames: i * MINUTE, endFrames: i + 1 < count ? (i + 1) * MINUTE : null };
    return { ...whole, tags, details, excerpt, durationMs: 60_000 };
  }) as unknown as SheetTracks;
  const ids = tracks.map((_, i) => cueTrackId(whole.song, i + 1)) as [SongId, SongId, SongId];
  return { whole, tracks, ids, id: whole.song, all: [whole, ...tracks] };
}

const titlesIn = (library: Library): string[] => Array.from(library.songs, ({ title }) => title).sort();

t.test('an untagged book is one song, with the names and ids that its tracks had', async (t) => {
  const { all, id, ids } = ripped('gale');
  const library = libraryWith(all);
  const { recordings } = library;

  t.same(titlesIn(library), ['Gale']);
  t.equal(library.song(id)?.album?.of.id, albumIdOf('Edith Crane', 'Gale'));
  t.equal(library.song(id)?.artists[0]?.of.id, artistIdOf('Edith Crane'));
  t.equal(library.unreplaced.size, 0, 'nothing counts as deleted');

  t.same(recordings.chapterOf(ids[1]), { id: ids[1], file: id, startMs: 60_000, endMs: 120_000, isLast: false });
  t.same([recordings.idOf(ids[1]), recordings.trackOf(ids[1])], [id, id]);
  for (const one of [id, ids[2]]) t.same(recordings.storedIds(one), [id, ...ids]);
  t.same(recordings.encodingsOf(ids[1]), [ids[1]], 'a track plays only its own part');
  t.same(recordings.encodingsOf(id), [id]);
  t.equal(library.song(ids[1])?.album?.of.name, 'Gale');
});

t.test('the genre of the file or of its sheet decides, and music keeps its tracks', async (t) => {
  t.same(titlesIn(libraryWith(ripped('a', { genre: [] }, { genre: ['Podcast'] }).all)), ['Gale']);

  const music = ripped('b', { genre: ['Jazz'] });
  const library = libraryWith(music.all);
  t.same(titlesIn(library), ['Part 1', 'Part 2', 'Part 3']);
  t.equal(library.recordings.chapterOf(music.ids[0]), undefined);
});

t.test("a book's chapters are its own, or else all the tracks of its sheet", async (t) => {
  const chaptersOf = (own: FileOptions, count: number) => {
    const { whole, tracks } = ripped('gale', {}, own, count);
    return describeCueBook(whole, tracks).details;
  };
  const chapters = [0, 90_000].map((startMs) => ({ startMs, title: 'Own' }));

  t.same(chaptersOf({ chapters }, 3).chapters, chapters);
  t.same(chaptersOf({}, 500).chapters[499], { startMs: 499 * 60_000, title: 'Part 500' });
  const completed = chaptersOf({ chapters, chaptersLeftOut: 1 }, 3);
  t.same([completed.chapters.length, completed.chaptersLeftOut], [3, undefined]);
});

t.test('the discs of a book stay two files, even if they are equally long', async (t) => {
  const discs = [1, 2].map((disc) => ripped(`disc ${disc}`, { disc }, { title: `CD${disc}` }));
  const library = libraryWith(discs.flatMap(({ all }) => all));
  t.same(titlesIn(library), ['CD1', 'CD2']);
  t.equal(library.albums('name').length, 1);
});

t.test('the files of one sheet are one book, in the order of the sheet', async (t) => {
  const sides = [
    ripped('a', { tracks: 6, track: 4 }, { title: 'back' }),
    ripped('b', { tracks: 6 }, { title: 'front' }),
  ];
  const albums = libraryWith(sides.flatMap(({ all }) => all)).albums('name');
  t.same(
    albums.map(({ songs }) => inPlayingOrder(songs).map(({ title }) => title)),
    [['front', 'back']],
  );
});

t.test("an edit of a track applies to its book until the sheet changes, but a track's title doesn't", async (t) => {
  const { all, id, ids, tracks } = ripped('gale');
  const edits = { album: 'Storm', artist: 'E. Crane', year: 1931, genre: 'Hörbuch', cover: 'c'.repeat(32), title: 'X' };
  const corrections: Corrections = {
    of: (scope) => {
      const isWithin = ([field]: [string, unknown]): boolean =>
        scope.ids.includes(ids[1]) && scope.includes(ids[1], { at: 1, madeFor: ids[1], field });
      const replaced = { album: fingerprintsOf('album', tracks) };
      return { ...Object.fromEntries(Object.entries(edits).filter(isWithin)), replaced } as Correction;
    },
  };
  const library = libraryWith(all, corrections);

  t.match(library.song(id)?.tags, {
    title: 'Gale',
    album: 'Storm',
    artist: 'E. Crane',
    year: 1931,
    genre: ['Hörbuch'],
  });
  t.equal(library.song(id)?.cover, edits.cover);
  t.equal(library.album(albumIdOf('Edith Crane', 'Gale'))?.name, 'Storm');

  putFiles(library, id, ripped('gale', { album: 'Squall' }).all);
  t.equal(library.song(id)?.tags.album, 'Squall');
});

t.test('the tracks still lead to the book after its sheet is deleted, or its file replaced', async (t) => {
  const { whole, tracks, all, id, ids } = ripped('gale');
  const withoutSheet = libraryWith([whole, ...tracks.map(deleted)]);
  t.same(titlesIn(withoutSheet), ['rip']);
  t.equal(withoutSheet.recordings.idOf(ids[1]), id);

  const better = ripped('better', {}, { codec: 'flac' });
  const { recordings } = libraryWith([...all.map(deleted), ...better.all]);
  t.equal(recordings.trackOf(ids[1]), better.id);
  t.ok(recordings.storedIds(better.id).includes(ids[1]));
  t.equal(recordings.chaptersOf(better.id).flat().length, 6);
});

t.test('a track that was recorded as replaced leads to its replacement', async (t) => {
  const old = ripped('gale');
  const replacedBy = (ids: readonly SongId[]): FileDescription[] => [
    deleted(old.whole),
    ...old.tracks.map((track, i) => ({ ...deleted(track), successor: ids[i] as SongId })),
  ];

  const files = [1, 2, 3].map((track) => file(`file ${track}`, { ...SHEET, track }));
  const split = libraryWith([...replacedBy(files.map(({ song }) => song)), ...files]);
  t.equal(split.recordings.trackOf(old.ids[1]), files[1]?.song);

  const better = ripped('better');
  const { recordings } = libraryWith([...replacedBy(better.ids), ...better.all]);
  t.equal(recordings.chapterOf(old.ids[1])?.id, better.ids[1]);
  t.ok(recordings.storedIds(better.id).includes(old.ids[1]));
});
