// Turns the files of one encoding into catalog entries: one for each album that its files name, or one for each track
// of its cue sheet. Deleted files keep their entries, so that a replacement can inherit likes and playlist entries.
import { contentId, type SongId } from '../../lib/ids.ts';
import type { Excerpt, FileDescription } from '../../lib/music/song.ts';
import { compareCompleteness } from './completeness.ts';
import { type FilePlaces, placesOf } from './file-places.ts';
import { plainName, splitDisc } from '../../lib/music/names.ts';
import { albumsOfTags, artistIdOf, creditedArtists, hashOf } from './names.ts';
import type { Holding, Song, SongFile } from './song-view.ts';
import { withReadingsOf } from './replaced-tags.ts';
import { describeCueBook, isCueBook, sharedTagsOf, type SheetTracks } from './spoken/cue-book.ts';

/** An `image` still plays, but isn't listed: an album's file that a cue sheet splits, or a cue track of a book. */
export type EntryState = 'live' | 'image' | 'gone';

export interface Entry {
  readonly id: SongId;
  /** A number for its album, unique among the entries of this audio. */
  readonly album: number;
  readonly state: EntryState;
  /** The file whose tags are shown. Nobody provides that of a deleted entry. */
  readonly shown: SongFile;
  /** Further files with the same audio, which belong to the same album or to none. */
  readonly others: readonly FileDescription[];
  /** For a deleted entry, the song that was recorded as its replacement. */
  readonly successor?: SongId | undefined;
  /** Set for a book or podcast with a cue sheet, and for its tracks. The book's `others` start with its file as it was
   *  announced. */
  readonly role?: 'cueBook' | 'chapter' | undefined;
  readonly places: FilePlaces;
}

type UnplacedEntry = Omit<Entry, 'places'>;
type Draft = Omit<UnplacedEntry, 'id' | 'album'>;

/** Digital silence can be on any number of albums; beyond this, further files count as copies. */
const ALBUMS_MAX = 256;

const ALBUM_DIGITS = 6;

const digitsOf = (number: number): string => number.toString(16).padStart(ALBUM_DIGITS, '0');
const shortHash = (text: string): number => (hashOf(text) >>> 0) % 16 ** ALBUM_DIGITS;

/** The id of an audio on one album. It consists of digits for the album, check digits and the end of the audio's id,
 *  so it leads back to the audio even when that album is gone. */
export const albumTrackId = (audio: SongId, album: number): SongId =>
  (digitsOf(album) + digitsOf(shortHash(`${album} ${audio}`)) + audio.slice(2 * ALBUM_DIGITS)) as SongId;

export const isAlbumTrackOf = (audio: SongId, id: SongId): boolean =>
  id === albumTrackId(audio, Number.parseInt(id.slice(0, ALBUM_DIGITS), 16));

/** Derived from the position rather than the time, so that fixing a time in the sheet keeps the track's user data. */
export const cueTrackId = (audio: SongId, index: number): SongId => contentId<SongId>('cue', audio, `${index}`);

/** @param encoding the merged files that exist; undefined if there are none
 *  @param holdings everything that was said about this audio, including cue tracks and deleted files */
export function entriesOf(audio: SongId, encoding: Song | undefined, holdings: readonly Holding[]): readonly Entry[] {
  return unplacedEntriesOf(audio, encoding, holdings).map(({ id, album, state, shown, others, successor, role }) => {
    const places = placesOf([shown.description, ...others], holdings);
    return { id, album, state, shown, others, successor, role, places };
  });
}

function unplacedEntriesOf(audio: SongId, encoding: Song | undefined, holdings: readonly Holding[]): UnplacedEntry[] {
  if (encoding && holdings.length === 1) return withIds(audio, [{ state: 'live', shown: encoding.shown, others: [] }]);

  const withReadings = sharingReadings(holdings);
  const existing = encoding?.files.map((file) => ({ ...file, description: withReadings(file.description) }));
  const files = new Map(existing?.map((file) => [file.description.file, file]));
  const gone: SongFile[] = [];
  const excerpts: SongFile[] = [];
  for (const { description } of holdings) {
    const file = description.goneAtMs === undefined ? files.get(description.file) : undefined;
    if (description.excerpt)
      excerpts.push({ owners: [], providers: [], ...file, description: withReadings(description) });
    else if (!files.has(description.file)) gone.push({ description, owners: [], providers: [] });
  }

  const tracks = cueTracks(audio, excerpts, encoding);
  const book = tracks.length > 0 ? cueBook(audio, existing ?? gone, tracks) : undefined;
  if (book) return book;
  if (encoding && tracks.some(({ state }) => state === 'live'))
    return [...withIds(audio, [{ state: 'image', shown: encoding.shown, others: [] }]), ...tracks];

  const live = byAlbum(existing ?? [], 'live');
  const liveAlbums = new Set(live.map(({ shown }) => albumOf(shown)));
  const deleted = byAlbum(gone, 'gone').filter(
    ({ shown }) => live.length === 0 || (namesAlbum(shown) && !liveAlbums.has(albumOf(shown))),
  );
  const successor = successorIn(gone);
  return [...withIds(audio, [...live, ...deleted.map((draft) => ({ ...draft, successor }))]), ...tracks];
}

/** One description of a file or cue track is shown, but an edit may have been made while it was that of another computer,
 *  or of a file that has been deleted since. A deleted cue track doesn't count, because its sheet may have changed. */
function sharingReadings(holdings: readonly Holding[]): (description: FileDescription) => FileDescription {
  const keyOf = ({ file, excerpt }: FileDescription): string => `${file} ${excerpt?.index}`;
  const descriptions = holdings.map(({ description }) => description);
  const byBytes = Map.groupBy(
    descriptions.filter(({ excerpt, goneAtMs }) => !excerpt || goneAtMs === undefined),
    keyOf,
  );
  return (own) => byBytes.get(keyOf(own))?.reduce(withReadingsOf, own) ?? own;
}

/** Sorts files by how complete their tags are. */
const fullestFirst = (files: readonly SongFile[]): SongFile[] =>
  files.toSorted((a, b) => compareCompleteness(a.description, b.description));

/** Should computers have recorded different successors, they all choose the same. */
const successorIn = (files: readonly SongFile[]): SongId | undefined =>
  files.flatMap(({ description }) => description.successor ?? []).sort()[0];

const albumOf = ({ description }: SongFile): string => plainName(splitDisc(description.tags.album).album);
const positionOf = ({ description: { tags } }: SongFile): string => `${tags.disc || 1}.${tags.track}`;
const namesAlbum = ({ description: { tags, details } }: SongFile): boolean =>
  tags.album !== '' && !details.guessed.includes('album');

/** An album may have the same audio twice, as a reprise. Elsewhere, another number is only a differently tagged copy. */
function isReprise(file: SongFile, first: SongFile): boolean {
  const a = file.description;
  const b = first.description;
  const areNumbered = [a, b].every(({ tags, details }) => tags.track > 0 && !details.guessed.includes('track'));
  const areTogether = a.details.folder !== '' && a.details.folder === b.details.folder;
  return areNumbered && areTogether && positionOf(file) !== positionOf(first);
}

const versionOf = ({ description: { details } }: SongFile): string[] => [
  details.explicit,
  plainName(details.albumVersion),
];

/** A song without any strong language may have the same audio on the clean and the explicit album. */
const isOtherVersion = (file: SongFile, first: SongFile): boolean =>
  versionOf(file).some((value, i) => value !== '' && ![value, ''].includes(versionOf(first)[i] as string));

/** One draft for each album, the original release first. Files that name no album count as copies of that one. */
function byAlbum(files: readonly SongFile[], state: EntryState): Draft[] {
  const sorted = fullestFirst(files);
  const drafts = new Map<string, Draft & { readonly others: FileDescription[] }>();
  const copies: FileDescription[] = [];
  for (const file of sorted) {
    const album = albumOf(file);
    const first = drafts.get(album);
    const key =
      first && isReprise(file, first.shown)
        ? `${album} ${positionOf(file)}`
        : first && isOtherVersion(file, first.shown)
          ? `${album} ${versionOf(file).join()}`
          : album;
    const draft = drafts.get(key);
    if (draft) draft.others.push(file.description);
    else if (namesAlbum(file) && drafts.size < ALBUMS_MAX) drafts.set(key, { state, shown: file, others: [] });
    else copies.push(file.description);
  }

  const [original, ...later] = [...drafts.values()].sort(originalFirst);
  if (original) return [{ ...original, others: [...original.others, ...copies] }, ...later];
  return sorted.slice(0, 1).map((shown) => ({ state, shown, others: copies.slice(1) }));
}

/** Depends on tags alone, so the audio's id stays with the original album when a compilation or reissue is added. */
function originalFirst(a: Draft, b: Draft): number {
  const keyOf = ({ shown }: Draft): string => {
    const { tags, details } = shown.description;
    const year = String(tags.year || 9999).padStart(4, '0');
    return `${Number(details.compilation)} ${year} ${albumOf(shown)} ${positionOf(shown).padStart(9, '0')} ${versionOf(shown).join()}`;
  };
  return keyOf(a) < keyOf(b) ? -1 : 1;
}

/** The first draft gets the audio's own id, and the others get ids that are derived from their albums. */
function withIds(audio: SongId, drafts: readonly Draft[]): UnplacedEntry[] {
  const taken = new Set<number>();
  return drafts.map((draft, i) => {
    let album = shortHash(albumOf(draft.shown));
    while (taken.has(album)) album = shortHash(`${album}`);
    taken.add(album);
    return { id: i === 0 ? audio : albumTrackId(audio, album), album, ...draft };
  });
}

/** Machines may have different sheets for the same audio. The tracks all come from the one with the fullest tags. */
function cueTracks(audio: SongId, excerpts: readonly SongFile[], image: Song | undefined): UnplacedEntry[] {
  const sorted = fullestFirst(excerpts);
  const exists = ({ providers }: SongFile): boolean => providers.length > 0;
  const indexOf = ({ description }: SongFile): number => description.excerpt?.index ?? 0;
  const sheet = sorted.find(exists)?.description.file;
  const live = sorted.filter((file) => exists(file) && file.description.file === sheet);

  const tracks = new Map<number, UnplacedEntry>();
  for (const file of [...live, ...sorted.filter((each) => !exists(each))]) {
    const index = indexOf(file);
    if (tracks.has(index)) continue;
    const shown = image ? { ...file, description: succeeding(file.description, image.shown.description) } : file;
    const successor = exists(file) ? undefined : successorIn(sorted.filter((each) => indexOf(each) === index));
    const entry = { id: cueTrackId(audio, index), album: shortHash(albumOf(file)), shown, others: [], successor };
    tracks.set(index, { ...entry, state: exists(file) ? 'live' : 'gone' });
  }
  return [...tracks.values()];
}

/** The entries of a book or podcast with a cue sheet: the file, and its tracks as chapters. Undefined for music.
 *  @param files those that exist, or else the deleted ones */
function cueBook(
  audio: SongId,
  files: readonly SongFile[],
  tracks: readonly UnplacedEntry[],
): UnplacedEntry[] | undefined {
  const [file, ...copies] = fullestFirst(files);
  const chapters = lastSheetOf(tracks);
  const [first, ...rest] = chapters.map(({ shown }) => shown.description);
  const sheet: SheetTracks | undefined = first && [first, ...rest];
  if (!file || !sheet || !isCueBook(file.description, sheet)) return undefined;

  // A sheet that was deleted no longer describes its file, but the ids of its tracks still lead there.
  const exists = file.providers.length > 0;
  const isDescribed = !exists || chapters[0]?.state === 'live';
  const book: Draft = {
    state: exists ? 'live' : 'gone',
    role: 'cueBook',
    shown: isDescribed ? { ...file, description: describeCueBook(file.description, sheet) } : file,
    others: [...[file, ...copies].map(({ description }) => description), ...sharedTagsOf(sheet)],
    successor: successorIn(files),
  };

  const isChapter = new Set(chapters);
  const asChapter = { role: 'chapter', state: exists ? 'image' : 'gone' } as const;
  const unlisted = tracks.map((track) => (isChapter.has(track) ? { ...track, ...asChapter } : track));
  return [...withIds(audio, [book]), ...unlisted];
}

/** The tracks that exist, in order, or else those that the sheet had last. Tracks that have been replaced, as by a file
 *  for each, lead to their replacements instead. */
function lastSheetOf(tracks: readonly UnplacedEntry[]): UnplacedEntry[] {
  const excerptOf = ({ shown }: UnplacedEntry): Excerpt | undefined => shown.description.excerpt;
  const sorted = tracks.toSorted((a, b) => (excerptOf(a)?.index ?? 0) - (excerptOf(b)?.index ?? 0));
  const live = sorted.filter(({ state }) => state === 'live');
  if (live.length > 0) return live;

  const last = sorted.slice(0, sorted.findIndex((track) => excerptOf(track)?.endFrames === null) + 1);
  return last.some(({ successor }) => successor) ? [] : last;
}

/** Adds the album and artists of an image to the former ids of its track. Releases before 0.3 listed the image
 *  itself, so apps may have stored those ids. */
function succeeding(track: FileDescription, image: FileDescription): FileDescription {
  const names = [...creditedArtists(image), image.tags.albumArtist].filter((name) => name !== '');
  const { formerAlbums, formerArtists } = image.details;
  const details = {
    ...track.details,
    formerAlbums: [...albumsOfTags(image.tags), ...formerAlbums, ...track.details.formerAlbums],
    formerArtists: [...names.map((name) => artistIdOf(name).slice('ar-'.length)), ...formerArtists],
  };
  return { ...track, details };
}
