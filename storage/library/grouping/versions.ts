// Evidence that files with the same names are different versions: clean and explicit, mono and stereo, a surround mix,
// or a split that a person made. A missing tag is no evidence.
import { groupBy } from '../../../lib/collections/group-by.ts';
import { allLabelsOf, labelOf, mergeKeyOf } from '../manual-grouping.ts';
import { plainName } from '../../../lib/music/names.ts';
import { withoutEdition } from '../names.ts';
import { COLUMN } from '../table/columns.ts';
import type { Row } from '../table/row.ts';

/** Reads one way in which versions can differ. Undefined if the file doesn't say. An empty value is the ordinary
 *  version. */
type Trait = (song: Row) => string | undefined;

const advisory: Trait = ({ albumTags }) => albumTags.explicit;
const surround: Trait = ({ format: { channels } }) => (channels === 0 ? undefined : channels > 2 ? 'surround' : '');
const albumVersion: Trait = ({ albumTags: { version } }) => version && plainName(version);
/** The album's version, unless it is a deluxe edition or a remaster. Those are other albums with the same
 *  recordings. */
const mix: Trait = (song) =>
  song.albumTags.version && withoutEdition(` (${song.albumTags.version})`) !== '' ? albumVersion(song) : undefined;
const albumSplit: Trait = ({ albumTags }) => plainName(labelOf(albumTags.edition));
const songSplit: Trait = ({ albumTags }) => plainName(labelOf(albumTags.recording));

const FILE_TRAITS = [mix, surround, advisory];
const ALBUM_TRAITS = [albumSplit, albumVersion, surround, advisory];
const SONG_TRAITS = [songSplit, albumSplit, ...FILE_TRAITS];

const valuesOf = (songs: readonly Row[], trait: Trait): string[] => [
  ...new Set(songs.flatMap((song) => trait(song) ?? [])),
];

function differ(a: Row, b: Row, trait: Trait): boolean {
  const x = trait(a);
  const y = trait(b);
  return x !== y && x !== undefined && y !== undefined;
}

export const isInMergedAlbum = ({ albumTags }: Row): boolean => mergeKeyOf(albumTags.edition) !== '';

export const areMergedSongs = (a: Row, b: Row): boolean =>
  mergeKeyOf(a.albumTags.recording) !== '' && a.albumTags.recording === b.albumTags.recording;

/** Unlike `areOtherVersions`, this doesn't depend on any correction. */
export const areTaggedAsOtherVersions = (a: Row, b: Row): boolean => FILE_TRAITS.some((trait) => differ(a, b, trait));

export function areOtherVersions(a: Row, b: Row): boolean {
  if (areMergedSongs(a, b)) return false;
  if (isInMergedAlbum(a) && isInMergedAlbum(b)) return differ(a, b, songSplit);
  return SONG_TRAITS.some((trait) => differ(a, b, trait));
}

function isContested(songs: readonly Row[], trait: Trait): boolean {
  const values = songs.map(trait).filter((value) => value !== undefined);
  return values.some((value) => value !== values[0]);
}

/** A key for each track, equal for those that may be one recording. An untagged one must not link two versions.
 *  @param tracks the encodings of each */
export function versionKeys(tracks: readonly (readonly Row[])[]): string[] {
  const songs = tracks.flat();
  const contested = SONG_TRAITS.filter((trait) => isContested(songs, trait));
  return tracks.map((track) => JSON.stringify(contested.map((trait) => valuesOf(track, trait).sort())));
}

const folderOf = (song: Row): number => song.cell(COLUMN.folder);

/** A compilation may mix clean and explicit songs, so an album only splits if it has one position in two versions. */
function splitBy<T extends Row>(songs: readonly T[], trait: Trait): ReadonlyMap<string, readonly T[]> {
  const whole = new Map([['', songs]]);
  if (valuesOf(songs, trait).length < 2) return whole;
  if (trait === albumSplit) return groupBy(songs, (song) => trait(song) ?? '');

  const counting = songs.filter(
    (song) => song.exists && !isInMergedAlbum(song) && !mergeKeyOf(song.albumTags.recording),
  );
  const positions = groupBy(
    counting,
    ({ place, titleHash }) => `${place} ${place > 0 && trait === albumVersion ? '' : titleHash}`,
  );
  const clashing = new Set([...positions.values()].filter((there) => valuesOf(there, trait).length > 1).flat());
  const values = valuesOf([...clashing], trait).sort();
  if (values.length === 0) return whole;

  const byFolder = new Map(
    [...groupBy([...clashing], folderOf)].map(([folder, there]) => [folder, valuesOf(there, trait)]),
  );
  // A file that says nothing counts as explicit, stereo and not surround, so a clean album never plays it.
  const fallback = (values[0] === '' ? '' : values.at(-1)) as string;
  return groupBy(songs, (song) => {
    const own = values.find((value) => value === trait(song));
    const [ofFolder, another] = byFolder.get(folderOf(song)) ?? [];
    const isDecided = own === 'explicit' || clashing.has(song) || another !== undefined;
    return (isDecided ? own : undefined) ?? (another === undefined ? ofFolder : undefined) ?? own ?? fallback;
  });
}

/** The versions of the albums with one artist and name, each with a text that tells it from the others. */
export function versionsOf<T extends Row>(songs: readonly T[]): (readonly [mark: string, songs: readonly T[]])[] {
  let versions = [['', songs] as readonly [string, readonly T[]]];
  const isAlike = (song: T): boolean =>
    [COLUMN.albumTags, COLUMN.format].every((column) => song.cell(column) === songs[0]?.cell(column));
  if (songs.every(isAlike)) return versions;

  for (const trait of ALBUM_TRAITS)
    versions = versions.flatMap(([mark, some]) =>
      [...splitBy(some, trait)].map(([value, part]) => [mark + (value && ` ${value}`), part] as const),
    );
  return versions;
}

/** Every text that `versionsOf` may have given to a song's album. */
export function versionMarksOf(song: Row): string[] {
  const marks = [''];
  for (const trait of ALBUM_TRAITS) {
    const values =
      trait === albumSplit ? allLabelsOf(song.albumTags.edition).map((label) => plainName(label)) : [trait(song)];
    marks.push(...values.filter(Boolean).flatMap((value) => marks.map((mark) => `${mark} ${value}`)));
  }
  return marks;
}
