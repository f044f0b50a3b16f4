// Decides which files a restore writes, and which computers can supply each.
import type { FileId, PeerId, SongId } from '../../lib/ids.ts';
import { type FileDescription, sizeOf } from '../../lib/music/song.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { compareCompleteness } from '../../storage/library/completeness.ts';
import { cueTracksOf } from '../../storage/library/cue-tracks.ts';
import type { Library } from '../../storage/library/library.ts';
import { type Holding, isFile, type Song } from '../../storage/library/song-view.ts';
import { isCopyOnly } from '../copies/protection/copy-only.ts';
import type { Trash } from '../copies/trash/trash.ts';
import type { CompanionReader } from '../sharing/companion-reader.ts';
import type { FileReader } from '../sharing/file-reader.ts';
import type { Sources } from '../sharing/sources.ts';

export interface Readers {
  readonly sources: Pick<Sources, 'reaches' | 'use'>;
  readonly files: Pick<FileReader, 'open'>;
  readonly companions: Pick<CompanionReader, 'read'>;
}

export interface PlannedFile {
  readonly audio: SongId;
  readonly file: FileId;
  readonly bytes: number;
  /** No other file with the same audio will do, because the song still exists and its wiped tags are wanted. */
  readonly isExact?: boolean;
  /** Only for a file that the current network doesn't describe. */
  readonly source?: Source;
}

export interface Plan {
  readonly files: readonly PlannedFile[];
  /** The computer that was lost. Its own files are not asked for, even if it is online. */
  readonly lost?: PeerId;
}

/** The file that a restore writes for a planned one, and the computers that can supply it. */
export interface Source extends Pick<Song, 'files' | 'copies'> {
  /** The file to write. It is another file with the same audio if nobody has the tags of the planned one. */
  readonly description: FileDescription;
  /** The description that the names, the cover and the lyrics come from. */
  readonly planned: FileDescription;
  readonly cueTracks: readonly FileDescription[];
  /** Empty if no computer has a copy. */
  readonly providers: readonly PeerId[];
  /** Default: those of the current network. */
  readonly readers?: Readers;
  /** The folder of a previous network's cache that has the file. */
  readonly cache?: string;
}

/** Album by album, so that an interrupted restore leaves whole albums. */
function inOrder(files: readonly PlannedFile[], library: Library): PlannedFile[] {
  const keyed = files.map((planned) => {
    const song = library.entry(planned.audio);
    const position = String(song?.place ?? 0).padStart(9, '0');
    return { planned, key: `${song?.albumTags.name}\0${position}\0${planned.file}` };
  });
  return keyed.sort((a, b) => (a.key < b.key ? -1 : 1)).map(({ planned }) => planned);
}

export function planForComputer(lost: PeerId, library: Library): Plan {
  const files = Array.from(library.holders.filesOn(lost), (held) => ({
    audio: held.audio,
    file: held.file,
    bytes: sizeOf(held),
  }));
  return { files: inOrder(files, library), lost };
}

/** Plans the restore of the songs that exist only as copies.
 *  @param stored the files in the caches of previous networks */
export function planForCopies(library: Library, leaves: (peer: PeerId) => boolean, stored: readonly Source[]): Plan {
  const files = [...library.encodings((holders) => isCopyOnly(holders, leaves))].flatMap(({ id, files: held }) =>
    held.map(({ description }) => ({ audio: id, file: description.file, bytes: sizeOf(description) })),
  );
  const others = stored.map((source) => {
    const { song, file } = source.description;
    return { audio: song, file, bytes: sizeOf(source.description), source };
  });
  return { files: inOrder([...files, ...others], library) };
}

/** Plans the restore of songs in the trash, without the files that have left it. */
export function planForDeleted(audios: readonly SongId[], library: Library, trash: Pick<Trash, 'isRestorable'>): Plan {
  const files = new Map<FileId, PlannedFile>();
  for (const audio of audios) {
    const deleted = library.holders
      .deletedFilesOf(audio)
      .filter((file) => trash.isRestorable({ ...file, song: audio }));
    const copied = deleted.filter(({ file, payload }) =>
      library.holders.copiesOf(payload).some((copy) => copy.files.includes(file)),
    );
    const isExact = library.entry(audio)?.exists === true;
    // The files differ only in their tags, so those without a copy would be duplicates of the others.
    for (const held of copied.length > 0 ? copied : deleted)
      files.set(held.file, { audio, file: held.file, bytes: sizeOf(held), isExact });
  }
  return { files: inOrder([...files.values()], library) };
}

/** Finds the computers that have a planned file, or else another file with its audio.
 *  @returns undefined if the catalog no longer describes the file */
export async function sourceOf(
  { audio, file, isExact }: PlannedFile,
  { lost }: Plan,
  catalog: Pick<Catalog, 'holdingsOf' | 'library'>,
): Promise<Source | undefined> {
  const [all, { holders }] = await Promise.all([catalog.holdingsOf(audio), catalog.library()]);
  const same = all.filter(({ description }) => description.file === file);
  const own = same.some(({ origin }) => origin === lost) ? same.filter(({ origin }) => origin === lost) : same;
  const whole = (some: readonly Holding[]): FileDescription[] =>
    some.flatMap(({ description }) => (description.excerpt ? [] : description)).sort(compareCompleteness);
  const [planned] = whole(own);
  if (!planned) return undefined;

  const files = whole(all).map((description) => {
    const readable = all.filter(({ origin }) => !holders.unreadable.has(origin, description));
    const owners = readable.flatMap((each) =>
      isFile(each) && !each.forgotten && each.origin !== lost && each.description.file === description.file
        ? each.origin
        : [],
    );
    const copiers = holders.copiesOf(description.payload).filter((copy) => copy.files.includes(description.file));
    return { description, owners, providers: [...new Set([...owners, ...copiers.map(({ peer }) => peer)])] };
  });
  const available = files.filter(({ providers }) => providers.length > 0);
  const exact = available.find(({ description }) => description.file === file);
  const chosen = exact ?? (isExact ? undefined : available[0]);
  const description = exact || !chosen ? planned : chosen.description;
  const providers = chosen?.providers ?? [];
  return {
    description,
    planned,
    cueTracks: cueTracksOf(own),
    providers,
    files: [{ description, owners: [], providers }, ...available],
    copies: new Map([[description.payload, holders.copiesOf(description.payload)]]),
  };
}
