// What lies in one folder, by the rules of a music library. Audio files count by their extension, and their content decides later.
// Hidden files and the folders that systems make for themselves are left out. Links are followed, unless they lead nowhere.
import { createHash } from 'node:crypto';
import type { Stats } from 'node:fs';
import { basename, dirname, extname, join, relative, sep } from 'node:path';
import { codeOf } from '../../../lib/errors.ts';
import { PICTURE } from '../../../lib/pictures/picture-type.ts';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { entriesOf, type FolderEntry } from '../../gate/entries.ts';
import { open, realpath, stat } from '../../gate/fs.ts';
import { ARTIST_PICTURE, ARTWORK_FOLDER } from '../covers/picture-names.ts';
import { isSheetName, stampSheets } from '../cue/sheet-stamp.ts';
import { isAudioExtension } from '../formats/formats.ts';
import { SIGNATURE_BYTES, unsupportedFormatOf } from '../formats/unsupported.ts';
import { DISC } from '../tags/path-words.ts';
import { type ArtistFile, artistFilesIn } from './artist-files.ts';
import { conflictOriginalOf, type Exclusion, exclusionOf, filesLeftOut, type LeftOut, stubbedNameOf } from './left-out.ts';

/**
 * Folders in which systems keep deleted files, old versions and indexes. Each name is exactly what the system writes, because
 * "#1 Hits" and "@ Home" are albums. "Recycled" is missing for that reason: Nektar made an album of that name, and Windows 98
 * writes its bin in capitals. Names with a dot in front (.Trash-1000, .stversions, .zfs) are hidden in any case.
 */
const SYSTEM_FOLDERS: ReadonlySet<string> = new Set([
  // Synology and TerraMaster
  ...['#recycle', '#snapshot', '@eaDir', '@tmp', '@sharebin'],
  // QNAP
  ...['@Recycle', '@Recently-Snapshot', '@Transcode'],
  // Buffalo, NetApp, Hitachi
  ...['trashbox', '~snapshot', '~latest'],
  // Nextcloud and ownCloud
  ...['files_trashbin', 'files_versions'],
  // Windows, from today's back to Windows 98
  ...['$RECYCLE.BIN', '$Recycle.Bin', 'RECYCLER', 'RECYCLED', 'System Volume Information', 'FOUND.000'],
  // macOS, its archives, and the servers that speak to old Macs
  ...['__MACOSX', 'Backups.backupdb', 'Network Trash Folder', 'Temporary Items', 'TheVolumeSettingsFolder'],
  // Linux and Android, after a disk was repaired
  ...['lost+found', 'LOST.DIR'],
]);

/** What Windows, its Media Player and the Finder leave in folders. Their other files have hidden names. */
export const LITTER =
  /^(?:(?:eh)?thumbs(?:_vista)?\.db(?::encryptable)?|desktop\.ini|albumart(?:small|_\{.*)\.jpg|icon\r)$/i;

export const IGNORE_FILE_NAMES: readonly string[] = ['.ndignore', '.mpdignore'];

export const LYRICS = /\.(lrc|txt)$/i;

export interface SeenFile {
  readonly path: string;
  readonly sizeBytes: number;
  readonly mtimeMs: number;
  /** When its content, name or rights last changed, or a picture or lyrics beside it: nothing sets it back, as tag editors do with `mtimeMs`. */
  readonly ctimeMs: number;
  readonly inode: number;
  readonly device: number;
  /** It has a size but takes no disk space, like the files that OneDrive and iCloud download when they are opened. */
  readonly isPlaceholder: boolean;
  /** It is a link to a file on another device than its folder. */
  readonly isOnOtherDisk?: boolean;
  /** See `Place.disk`. */
  readonly disk: string;
  /** Identifies the state of the folder's cue sheets (`stampSheets`). Missing if it has none. */
  readonly sheetStamp?: number;
  /** Identifies the names of the pictures and lyrics beside it, since a deleted one leaves no time. Missing if there
   *  are none. */
  readonly companionStamp?: number | undefined;
  /** The artist pictures in its folder and above it. They count towards `companionStamp`. */
  readonly artistFiles?: readonly ArtistFile[];
}

/** A folder that is looked at, or was. */
export interface Place {
  readonly path: string;
  /** Device and inode: the same under every path that leads to it. */
  readonly identity: string;
  /**
   * The folder where the disk of its files is mounted, if that is below the music folder; else ''. Every link to a folder counts
   * as such a folder, even within one disk, and ends with a slash.
   */
  readonly disk: string;
}

export interface SeenFolder extends Omit<Place, 'disk'> {
  readonly link: boolean;
}

export interface Problem {
  readonly path: string;
  /** Continues a sentence that begins with the path: 'is empty'. */
  readonly reason: string;
  /** Set if it keeps no song from being shared. */
  readonly isRemark?: boolean;
}

export interface Listing {
  readonly files: readonly SeenFile[];
  readonly folders: readonly SeenFolder[];
  readonly artistFiles: readonly ArtistFile[];
  /** The names of the visible files that are not among `files`, such as covers and booklets. */
  readonly unscanned: readonly string[];
  /** The names of the playlist files among those, without links and conflict copies. */
  readonly playlists: readonly string[];
  /** Cue sheets in a folder without audio files. */
  readonly loneSheets: readonly Problem[];
  /** Links that dangle or loop. */
  readonly deadLinks: readonly Problem[];
  /** What is there and cannot be looked at, because its disk or server fails. */
  readonly unreadable: readonly Problem[];
  /** Conflict copies and stubs, which are not among `files`. */
  readonly leftOut: readonly LeftOut[];
  /** Why the whole folder is left out, unless it is shared by name. */
  readonly exclusion: Exclusion | undefined;
  /** The names of its ignore files, which have not been applied. */
  readonly ignoreFiles: readonly string[];
  /** The audio files, folders and links whose names begin with a dot. */
  readonly hidden: readonly { readonly name: string; readonly isFile: boolean; readonly isLink: boolean }[];
}

export interface DiskStats extends Stats {
  /** Identifies a folder whose `ino` can't. */
  readonly folderId?: string;
}

/** Tests give files and folders other numbers than their disk does. */
export type StatOf = (path: string) => Promise<DiskStats>;

export const statOf: StatOf = async (path) => withFolderId(path, await stat(pathOnDisk(path)));

export const withFolderId = (path: string, stats: Stats): DiskStats | Promise<DiskStats> =>
  !stats.isDirectory() || (stats.ino > 0 && Number.isSafeInteger(stats.ino)) ? stats : withExactId(path, stats);

const withExactId = async (path: string, stats: Stats): Promise<DiskStats> => {
  const onDisk = pathOnDisk(path);
  // NTFS ids have 64 bits, so neighbouring folders can round to the same double. Some network drives report no ids at all.
  const { ino } = await stat(onDisk, { bigint: true });
  return Object.assign(stats, { folderId: ino === 0n ? await realpath(onDisk).catch(() => path) : String(ino) });
};

export const identityOf = (stats: DiskStats): string => `${stats.dev}:${stats.folderId ?? stats.ino}`;
export const deviceOf = (identity: string): string => identity.slice(0, identity.indexOf(':'));

/** File systems keep very small files inside their directory records, where they take no blocks either. */
const INLINE_BYTES_MAX = 4_096;

export const isPlaceholderFile = ({ blocks, size }: { readonly blocks: number; readonly size: number }): boolean =>
  blocks === 0 && size > INLINE_BYTES_MAX;

/** Stats at once: the thread pool has four threads, and other work waits for them too. */
const STATS_AT_ONCE = 16;

const LONE_SHEET = 'is a cue sheet without a supported audio file in its folder';

const LINK_REASONS: Record<string, string> = { ENOENT: 'is a broken link', ELOOP: 'is a circular link' };

export const ROOT_AWAY = 'is empty; its songs are kept in case its disk is not mounted';
export const DISK_AWAY = 'is on a disk that is missing; its songs are kept';
const SERVER_GONE = 'is on a server that is not responding';
const NO_ANSWER = 'is not responding';
/** Whether asking a folder with this problem again may take a long time. */
export const isUnresponsive = (reason: string | undefined): boolean => reason === SERVER_GONE || reason === NO_ANSWER;

const REASONS: Record<string, string> = {
  ENOENT: 'does not exist',
  ENOTDIR: 'is not a folder',
  EACCES: 'cannot be read (permission denied)',
  EPERM: 'cannot be read (permission denied)',
  EIO: 'cannot be read (disk error)',
  ENOTCONN: SERVER_GONE,
  ESTALE: SERVER_GONE,
  EHOSTDOWN: SERVER_GONE,
  ETIMEDOUT: NO_ANSWER,
  ENODEV: DISK_AWAY,
};
/** The privacy settings of macOS cause EPERM, whereas file permissions cause EACCES. */
const blockedByMacos = (setting: string): string =>
  `cannot be read (permission denied; allow node, or the app that starts it, under System Settings > Privacy & Security > ${setting})`;
export const BLOCKED_BY_MACOS = blockedByMacos('Files & Folders, Media & Apple Music or Full Disk Access');
export const MEDIA_BLOCKED_BY_MACOS = blockedByMacos('Media & Apple Music');
const APPLE_MUSIC_FOLDER = /\/Music\/Music(?:\/|$)/;
/** Why the operating system does not let us look at a file or folder. */
export const reasonOf = (error: unknown, platform = process.platform): string => {
  const code = codeOf(error) ?? 'unknown error';
  if (code !== 'EPERM' || platform !== 'darwin') return REASONS[code] ?? `cannot be read (${code})`;
  return APPLE_MUSIC_FOLDER.test((error as NodeJS.ErrnoException).path ?? '') ? MEDIA_BLOCKED_BY_MACOS : BLOCKED_BY_MACOS;
};

export const isAudioName = (name: string): boolean =>
  isAudioExtension(extname(name).slice(1)) || unsupportedFormatOf(name) !== undefined;

/** Whether a file only shares its extension with an audio format, like an ISO image that is not an SACD. */
async function isLookalike(path: string, isPlaceholder: boolean): Promise<boolean> {
  const signature = unsupportedFormatOf(path)?.signature;
  if (signature === undefined) return false;
  // Opening a placeholder would download it.
  const file = isPlaceholder ? undefined : await open(pathOnDisk(path)).catch(() => undefined);
  if (file === undefined) return true;
  try {
    for (const position of signature.offsets) {
      const buffer = Buffer.alloc(SIGNATURE_BYTES);
      await file.read(buffer, 0, SIGNATURE_BYTES, position);
      if (signature.pattern.test(buffer.toString('latin1'))) return false;
    }
    return true;
  } finally {
    await file.close();
  }
}

/** One dot hides a file, also the "._song.mp3" that macOS writes beside a song. Two begin a title: "...Baby One More Time.mp3". */
export const isHidden = (name: string): boolean => name.startsWith('.') && !name.startsWith('..');

export const isMusic = (entry: FolderEntry): boolean => !isHidden(entry.name) && (entry.isFile() ? isAudioName(entry.name) : !SYSTEM_FOLDERS.has(entry.name));

export const isSkippedName = (folder: string): boolean => isHidden(basename(folder)) || SYSTEM_FOLDERS.has(basename(folder));

/** The audio files that have a stub. "._.song.mp3.icloud" only holds a stub's attributes. */
const stubbedIn = (entries: readonly FolderEntry[]): string[] =>
  entries
    .filter(({ name }) => name.startsWith('.'))
    .flatMap(({ name }) => stubbedNameOf(name) ?? [])
    .filter((name) => !isHidden(name) && !name.startsWith('_.') && isAudioExtension(extname(name).slice(1)));

/** @returns whether a folder holds nothing that may be music @throws the operating system's error when it cannot be listed */
export async function isEmptyOfMusic(folder: string): Promise<boolean> {
  const entries = await entriesOf(folder);
  return !entries.some(isMusic) && stubbedIn(entries).length === 0;
}

export async function listFolder({ path: folder, identity, disk }: Place, entries: readonly FolderEntry[], statOf: StatOf): Promise<Listing> {
  const files: SeenFile[] = [];
  const folders: SeenFolder[] = [];
  const deadLinks: Problem[] = [];
  const unreadable: Problem[] = [];
  // This runs for every file at each start, so it avoids `join` and `basename`.
  const prefix = join(folder, sep);
  const look = async (entry: FolderEntry): Promise<void> => {
    const path = prefix + entry.name;
    const link = entry.isSymbolicLink();
    try {
      const stats = await statOf(path);
      if (stats.isDirectory()) folders.push({ path, identity: identityOf(stats), link });
      else if (stats.isFile() && (entry.isFile() || isAudioName(entry.name))) {
        const isPlaceholder = isPlaceholderFile(stats);
        if (unsupportedFormatOf(entry.name) && (await isLookalike(path, isPlaceholder))) return;
        const isOnOtherDisk = link && String(stats.dev) !== deviceOf(identity);
        files.push({ path, sizeBytes: stats.size, mtimeMs: stats.mtimeMs, ctimeMs: stats.ctimeMs, inode: stats.ino, device: stats.dev, isPlaceholder, isOnOtherDisk, disk });
      }
    } catch (error) {
      const deadLink = LINK_REASONS[codeOf(error) ?? ''];
      if (deadLink === undefined) unreadable.push({ path, reason: reasonOf(error) });
      // A file that vanished between the listing and the look was not meant to be here.
      else if (link) deadLinks.push({ path, reason: deadLink });
    }
  };
  const music = entries.filter(isMusic);
  for (let i = 0; i < music.length; i += STATS_AT_ONCE) await Promise.all(music.slice(i, i + STATS_AT_ONCE).map(look));
  const companions = files.length > 0 ? await companionsOf(folder, entries) : [];
  if (companions.length > 0) {
    const besideMs = await lastChangeOf(companions, statOf);
    const companionStamp = stampNames(companions.map((path) => relative(folder, path)));
    for (const [i, file] of files.entries()) files[i] = { ...file, ctimeMs: Math.max(file.ctimeMs, besideMs), companionStamp };
  }
  const sheets = entries.map(({ name }) => name).filter(isSheetName);
  if (sheets.length > 0 && files.length > 0) {
    const sheetStamp = await stampSheets(folder, { sheets, audio: files.map(({ path }) => basename(path)) }, statOf);
    for (const [i, file] of files.entries()) files[i] = { ...file, sheetStamp };
  }
  const leftOut = filesLeftOut(folder, stubbedIn(entries), files);
  const loneSheets = files.length + leftOut.length > 0 ? [] : sheets.map((name) => ({ path: join(folder, name), reason: LONE_SHEET }));
  // Real folders first, so that what is also linked to is found under its own name.
  folders.sort((a, b) => Number(a.link) - Number(b.link) || (a.path < b.path ? -1 : 1));
  const skipped = new Set(leftOut.map(({ path }) => path));
  const shared = skipped.size === 0 ? files : files.filter(({ path }) => !skipped.has(path));
  const dotted = entries.filter(({ name }) => isHidden(name));
  const ignoreFiles = dotted.map(({ name }) => name).filter((name) => IGNORE_FILE_NAMES.includes(name));
  const hidden = dotted
    .filter((entry) => !entry.isFile() || isAudioName(entry.name))
    .map((entry) => ({ name: entry.name, isFile: entry.isFile(), isLink: entry.isSymbolicLink() }));
  const artistFiles = await artistFilesIn(folder, entries.map(({ name }) => name), statOf);
  const rules = { exclusion: exclusionOf(folder, entries), ignoreFiles };
  const listed = new Set([...shared, ...folders, ...deadLinks, ...unreadable].map(({ path }) => path.slice(prefix.length)));
  const unscanned = entries
    .filter((entry) => entry.isFile() || entry.isSymbolicLink())
    .map(({ name }) => name)
    .filter((name) => !listed.has(name) && !isHidden(name) && !LITTER.test(name));
  return { files: shared, folders, artistFiles, unscanned, playlists: playlistsAmong(entries), loneSheets, deadLinks, unreadable, leftOut, ...rules, hidden };
}

const PLAYLIST = /\.(?:m3u8?|pls|xspf|wpl|zpl|nsp)$/i;

/** A sync tool's conflict copy is skipped if its original is beside it. */
function playlistsAmong(entries: readonly FolderEntry[]): string[] {
  const isCopy = (name: string): boolean => {
    const original = conflictOriginalOf(name);
    return original !== undefined && entries.some((entry) => entry.name === original);
  };
  return entries.filter((entry) => PLAYLIST.test(entry.name) && entry.isFile()).map(({ name }) => name).filter((name) => !isHidden(name) && !isCopy(name));
}

/** The lyrics and pictures that a folder's songs may use: also those in a folder of scans, and those of a box set. */
async function companionsOf(folder: string, entries: readonly FolderEntry[]): Promise<string[]> {
  const pathsIn = (place: string, all: readonly FolderEntry[], pattern: RegExp): string[] =>
    all.filter(({ name }) => pattern.test(name) && !ARTIST_PICTURE.test(name)).map(({ name }) => join(place, name));
  const paths = pathsIn(folder, entries, LYRICS);
  for (const album of DISC.test(basename(folder)) ? [folder, dirname(folder)] : [folder]) {
    const listed = album === folder ? entries : await entriesOf(album).catch(() => []);
    paths.push(...pathsIn(album, listed, PICTURE));
    for (const scans of pathsIn(album, listed, ARTWORK_FOLDER))
      paths.push(...pathsIn(scans, await entriesOf(scans).catch(() => []), PICTURE));
  }
  return paths;
}

const stampNames = (names: readonly string[]): number => createHash('sha256').update(names.toSorted().join('\0')).digest().readUIntBE(0, 6);

async function lastChangeOf(paths: readonly string[], statOf: StatOf): Promise<number> {
  let last = 0;
  for (let i = 0; i < paths.length; i += STATS_AT_ONCE) {
    const times = await Promise.all(paths.slice(i, i + STATS_AT_ONCE).map((path) => statOf(path).then(({ ctimeMs }) => ctimeMs, () => 0)));
    last = Math.max(last, ...times);
  }
  return last;
}
