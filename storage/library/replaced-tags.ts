// Decides when a correction (edited info) lapses: it stops applying when someone changes the tag that it replaced. The
// correction records that tag as fingerprints, each of which is the start of an encoding's id followed by a hash of the
// tag, or by the start of the file's id.
//
// Another release or `--tag-encoding` may read the same bytes differently, which is no change. The file's id shows that.
// Corrections of releases up to 0.9 lack it, and any retagging changes it, so a file also lists its other readings.
//
// An encoding that arrived after the correction has no fingerprint, so its tag is compared with those of all the
// others.
// Two rips often differ in capitals or punctuation, so a correction also records each tag without those.
import { contentId } from '../../lib/ids.ts';
import { TAG_VALUES_MAX } from '../../lib/limits.ts';
import { broaderGenres } from '../../lib/music/broader-genres.ts';
import type { Reading } from '../../lib/music/extended-tags.ts';
import { plainName } from '../../lib/music/names.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { ADDED_GENRES } from '../../lib/playback/resumable.ts';

const TAGS = ['title', 'artist', 'albumArtist', 'album', 'disc', 'track', 'year', 'genre'] as const;
type Tag = (typeof TAGS)[number];

const DIGITS = 8;
/** This many fit into a register. A correction of a song with more different files never lapses. */
const FINGERPRINTS_MAX = 64;

/** Takes the place of the encoding in the fingerprint of a plain tag. Releases up to 0.10 wrote none, and ignore
 *  them. */
const ANY_ENCODING = '*'.repeat(DIGITS);

const tagOf = (field: string): Tag | undefined =>
  field === 'inferredArtist' ? 'albumArtist' : TAGS.find((tag) => tag === field);
const encodingOf = ({ song }: FileDescription): string => song.slice(0, DIGITS);

/** A value guessed from the file's name is no tag. The artist stands in for a missing album artist. */
function textOf(file: FileDescription, tag: Tag): string {
  const text = file.details.guessed.some((guessed) => guessed === tag) ? '' : String(file.tags[tag] || '');
  return text === '' && tag === 'albumArtist' ? textOf(file, 'artist') : text;
}

const hashOf = (file: FileDescription, tag: Tag): string => contentId('tag', textOf(file, tag)).slice(0, DIGITS);
const fingerprintOf = (file: FileDescription, tag: Tag): string => encodingOf(file) + hashOf(file, tag);

function fingerprintOfPlainTag(file: FileDescription, tag: Tag): string {
  const text = textOf(file, tag) || (tag === 'disc' ? '1' : '');
  const values = tag === 'genre' ? text.split(',') : [text];
  const plain = values.map((value) => plainName(value)).sort();
  return ANY_ENCODING + contentId('plain tag', plain.join()).slice(0, DIGITS);
}

const fingerprintOfBytes = (file: FileDescription): string => encodingOf(file) + file.file.slice(0, DIGITS);

/** A cue sheet can change while its file stays the same, so the file's id then shows nothing. */
const hasSheet = (files: readonly FileDescription[]): boolean => files.some(({ excerpt }) => excerpt);

function withReadings(file: FileDescription, added: readonly Reading[]): FileDescription {
  if (added.length === 0) return file;
  const all = [...(file.details.otherReadings ?? []), ...added];
  const distinct = new Map(all.map((reading) => [reading.tag + reading.hash, reading]));
  return { ...file, details: { ...file.details, otherReadings: [...distinct.values()].slice(0, TAG_VALUES_MAX) } };
}

/** Records how another description of the same bytes has read them. */
export function withReadingsOf(file: FileDescription, other: FileDescription): FileDescription {
  if (other === file) return file;
  const differing = TAGS.filter((tag) => textOf(other, tag) !== textOf(file, tag));
  const readings = differing.map((tag) => ({ tag, hash: hashOf(other, tag) }));
  return withReadings(file, [...(other.details.otherReadings ?? []), ...readings]);
}

/** A retagged file keeps the other readings of the tags that stayed the same. */
export function withUnchangedReadings(file: FileDescription, before: FileDescription): FileDescription {
  const isUnchanged = ({ tag }: Reading): boolean =>
    TAGS.some((each) => each === tag && textOf(before, each) === textOf(file, each));
  return withReadings(file, before.details.otherReadings?.filter(isUnchanged) ?? []);
}

/** The file as releases up to 0.5 read it from an ID3 tag. Reading more of a genre is not a change of the tag. */
function withFormerGenres(file: FileDescription): FileDescription {
  const names = file.tags.genre.filter((name) => !/^\d+$/.test(name));
  const genre = [...new Set(names.flatMap((name) => (name.includes('(') ? broaderGenres(name) : name)))];
  return { ...file, tags: { ...file.tags, genre } };
}

/** The file with and without each genre that the scanner adds to a book. That genre comes and goes with an upgrade or a
 *  move to another folder, and neither is a change of the tag. */
function withAnyAddedGenre(file: FileDescription): FileDescription[] {
  const { genre: all } = file.tags;
  const tagged = ADDED_GENRES.some((added) => added === all.at(-1)) ? all.slice(0, -1) : all;
  const lists = [all, tagged, ...ADDED_GENRES.map((added) => [...tagged, added])];
  return lists.map((genre) => ({ ...file, tags: { ...file.tags, genre } }));
}

export const areFingerprints = (value: unknown): value is readonly string[] =>
  Array.isArray(value) &&
  value.length <= FINGERPRINTS_MAX &&
  value.every((one) => typeof one === 'string' && one.length === 2 * DIGITS);

/** @param files those of all encodings of the track */
export function fingerprintsOf(field: string, files: readonly FileDescription[]): readonly string[] | undefined {
  const tag = tagOf(field);
  if (!tag || files.length === 0) return undefined;
  const tags = [...new Set(files.map((file) => fingerprintOf(file, tag)))];
  const bytes = new Set(hasSheet(files) ? [] : files.map(fingerprintOfBytes));
  const plain = new Set(files.map((file) => fingerprintOfPlainTag(file, tag)));
  return areFingerprints(tags) ? [...tags, ...bytes, ...plain].slice(0, FINGERPRINTS_MAX) : undefined;
}

export const coversEncoding = (replaced: readonly string[], audio: string): boolean =>
  replaced.some((one) => one.startsWith(audio.slice(0, DIGITS)));

export const hasPlainTags = (replaced: readonly string[]): boolean => coversEncoding(replaced, ANY_ENCODING);

/** Whether the files of one entry have a new tag, and none has the old one. So a correction outlasts wiped tags, and the
 *  arrival of a duplicate. */
export function hasLapsed(
  field: string,
  replaced: readonly string[] | undefined,
  files: readonly FileDescription[],
): boolean {
  const tag = tagOf(field);
  if (!replaced || !tag) return false;
  const tagged = files.filter((file) => textOf(file, tag) !== '');
  if (tagged.length === 0) return false;

  const readings = field === 'genre' ? [...tagged, ...tagged.map(withFormerGenres)].flatMap(withAnyAddedGenre) : tagged;
  const otherReadings = tagged.flatMap((file) =>
    (file.details.otherReadings ?? []).filter((other) => other.tag === tag).map(({ hash }) => encodingOf(file) + hash),
  );
  const current = [
    ...readings.map((file) => fingerprintOf(file, tag)),
    ...otherReadings,
    ...(hasSheet(files) ? [] : tagged.map(fingerprintOfBytes)),
  ];
  if (tagged.some(({ song }) => coversEncoding(replaced, song)))
    return !current.some((fingerprint) => replaced.includes(fingerprint));

  const hashes = new Set(replaced.map((fingerprint) => fingerprint.slice(DIGITS)));
  const plain = readings.map((file) => fingerprintOfPlainTag(file, tag));
  return ![...current, ...plain].some((fingerprint) => hashes.has(fingerprint.slice(DIGITS)));
}
