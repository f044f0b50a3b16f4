// Ways in which stores and streaming services name a song differently from its tags. The list is our own, written from
// the forms in public exports; it is not a sample of any store's catalog.
export interface Named {
  readonly title: string;
  readonly artist: string;
}

/** Alters a song. `guest` is another artist of the catalog. */
type Alter = (song: Named, guest: string) => Named;

export interface Alteration {
  readonly name: string;
  /** How the export names the song. Default: as the catalog does. */
  readonly store?: Alter;
  /** How the library's file is tagged. Default: as in the catalog. */
  readonly file?: Alter;
}

const ending =
  (text: string): Alter =>
  (song, guest) => ({ ...song, title: song.title + text.replace('GUEST', () => guest) });
const joined =
  (separator: string): Alter =>
  (song, guest) => ({ ...song, artist: song.artist + separator + guest });
const respelled =
  (change: (text: string) => string): Alter =>
  ({ title, artist }) => ({ title: change(title), artist: change(artist) });
const inStore = (text: string): Alteration => ({ name: `X${text}`, store: ending(text) });
const inFile = (text: string): Alteration => ({ name: `file: X${text}`, file: ending(text) });
const inBoth = (store: string, file: string): Alteration => ({
  name: `X${store}, file: X${file}`,
  store: ending(store),
  file: ending(file),
});

export const SAME_RECORDING: readonly Alteration[] = [
  { name: 'unchanged' },
  ...[' - 2011 Remaster', ' - Remastered 2009', ' - Remastered', ' (2015 Remastered Version)'].map(inStore),
  ...[' - 1999 Digital Remaster', ' [Explicit]', ' - Album Version', ' - Single Version', ' - Radio Edit'].map(inStore),
  ...[' - Original Mix', ' - Bonus Track', ' - Mono / Remastered', ' - From "The Long Road" Soundtrack'].map(inStore),
  ...[' (with GUEST)', ' (feat. GUEST)', ' [feat. GUEST] - 2020 Remaster'].map(inStore),
  ...[' (2011 Remaster)', ' (Album Version)', ' ft. GUEST'].map(inFile),
  inBoth(' - Radio Edit', ' (Radio Edit)'),
  inBoth(' - Live', ' (Live)'),
  inBoth(' - Live / 2011 Remaster', ' [Live]'),
  inBoth(' - GUEST Remix', ' (GUEST Remix)'),
  inBoth(' - 2011 Remaster', ' (Remastered)'),
  { name: 'A, B', store: joined(', ') },
  { name: 'A;B', store: joined(';') },
  { name: 'A & B', store: joined(' & ') },
  { name: 'A, B, file: A & B', store: joined(', '), file: joined(' & ') },
  { name: 'A, file: A & B', file: joined(' & ') },
  { name: 'X (feat. B), file: A feat. B', store: ending(' (feat. GUEST)'), file: joined(' feat. ') },
  { name: 'capitals and quotes', store: respelled((text) => text.toUpperCase().replaceAll("'", '’')) },
  { name: 'no accents or commas', store: respelled((text) => text.normalize('NFD').replace(/[\p{M},]/gu, '')) },
  { name: 'brackets as a dash', store: (song) => ({ ...song, title: song.title.replace(/ \(([^()]+)\)$/, ' - $1') }) },
  inBoth(', Pt. 2', ' (Part 2)'),
];

export const OTHER_RECORDING: readonly Alteration[] = [
  ...[' - Live', ' - Live at the Roundhouse, 1998', ' (feat. GUEST) - Live', ' - Live / 2011 Remaster'].map(inStore),
  ...[' - GUEST Remix', ' - Acoustic', ' - Instrumental', ' - Demo', ' - Extended Mix', ', Pt. 2'].map(inStore),
  ...[' (Live)', ' (feat. GUEST) [Remix]', ' (Karaoke Version)'].map(inFile),
  { name: 'by another artist', store: (song, guest) => ({ ...song, artist: guest }) },
];
