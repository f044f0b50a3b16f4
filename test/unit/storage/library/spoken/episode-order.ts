// A podcast's episodes are in the order of their dates, in every kind of list.
import t from 'tap';
import { discOf, positionOf } from '../../../../../lib/music/song-position.ts';
import { toSongsJson } from '../../../../../peer/library/song-json.ts';
import { episodeDateOf } from '../../../../../storage/library/spoken/episode-order.ts';
import { byPosition, inPlayingOrder } from '../../../../../storage/library/track-order.ts';
import { nameNumbersOf } from '../../../../../storage/scanner/tags/name-numbers.ts';
import { file, type FileOptions, libraryWith } from '../../../../fixtures/parts/library.ts';

const TITLES = ['Owls', 'Bats', 'Moths', 'Ants'];
const DATES = ['2024-11-27', '2025-01-08', '2025-04-02', '2025-05-14'];

const named = (...stems: string[]): FileOptions[] =>
  stems.map((stem) => ({ nameNumbers: nameNumbersOf(`${stem}.mp3`, { disc: 0, track: 0 }) }));
const numbered = (...tracks: number[]): FileOptions[] => tracks.map((track) => ({ track }));

/** Checks the order of every kind of list. The episodes have TITLES and DATES, unless their options say otherwise. */
function showIn(order: string[], episodes: FileOptions[], claim: string) {
  const files = episodes.map((options, i) => {
    const defaults = { track: 0, genre: ['Podcast'], releaseDate: DATES[i]!, durationMs: 100_000 + 10_000 * i };
    return file(TITLES[i]!, { ...defaults, ...options });
  });
  const library = libraryWith(files.toReversed());
  const songs = [...library.songs];
  const ordered = inPlayingOrder(songs);
  const downloaded = toSongsJson(
    songs.map(({ id }) => id),
    { library, isOnline: () => true },
  );
  const lists = [
    ordered,
    downloaded.toSorted((a, b) => discOf(a) - discOf(b) || positionOf(a) - positionOf(b)),
    songs.toSorted(byPosition),
    songs.toSorted((a, b) => a.shownDisc - b.shownDisc || a.shownTrack - b.shownTrack),
    library.index.search('', { limit: 9 }).map((id) => library.song(id)!),
  ];

  const titles = lists.map((list) => list.map(({ title }) => title));
  t.strictSame(titles, Array(lists.length).fill(order), claim);
  return ordered;
}

showIn(TITLES, named('ABC8841207733', 'ABC1290045518', 'ABC5507719264', 'ABC3001986420'), "dates beat a host's ids");
showIn(TITLES, named('Owls', 'Top 10 Bats', 'Moths', 'Ants'), 'and numbers in titles');
showIn(TITLES, named('27-11-2024', '08-01-2025', '02-04-2025', '14-05-2025'), 'and names with the day first');
showIn(TITLES, numbered(7, 1, 2, 3), 'and track numbers');
showIn(TITLES, numbered(1, 2, 0, 3), 'an unnumbered bonus episode is in its place');

const discs = [2, 1, 2, 1].map((disc, i) => ({ disc, track: i + 1 }));
showIn(TITLES, discs, 'dates beat disc numbers');

const agreeing = showIn(TITLES, numbered(241, 242, 243, 250), 'numbers that agree with the dates');
t.strictSame(
  agreeing.map(({ shownTrack }) => shownTrack),
  [241, 242, 243, 250],
  'are still shown',
);

const packed = named('9 20241127', '20250108 Bats', 'Ep 3 20250402', '2025-05-14 Ants');
const datedByName = showIn(
  TITLES,
  packed.map((options) => ({ ...options, releaseDate: '2025' })),
  'dates in names count if the tags have no full date',
);
t.strictSame(datedByName.map(episodeDateOf), DATES, 'and are shown');

showIn(
  ['Owls', 'Moths', 'Bats', 'Ants'],
  [{ track: 9 }, { track: 3, releaseDate: DATES[2]! }, { track: 2 }, { track: 1 }],
  'track numbers decide between episodes of one day',
);
showIn(
  ['Ants', 'Owls', 'Bats', 'Moths'],
  [{ track: 4 }, { track: 3 }, { track: 2 }, { track: 1, releaseDate: '' }],
  'an episode without a date keeps its place',
);

const undated = showIn(
  TITLES.toReversed(),
  named('20241399', '20241327', '20241232', '12345678').map((options) => ({ ...options, releaseDate: '' })),
  'a show without dates follows its numbers',
);
t.strictSame(undated.map(episodeDateOf), Array(4).fill(undefined), 'eight digits need not be a date');

for (const genre of ['Audiobook', 'Folk']) {
  const parts = numbered(4, 3, 2, 1).map((options) => ({ ...options, genre: [genre] }));
  showIn(TITLES.toReversed(), parts, `with the genre ${genre}, track numbers decide`);
}
