// Decides which music folders a run shares. Leaving a folder out withdraws its songs from the whole house, so that only happens
// when somebody asks for it, and never because of a typo, an unplugged disk or an upgrade.
import { realpath, stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { expandHome } from '../lib/home-path.ts';
import { pathFromBytes, pathOnDisk, pathShown } from '../lib/path-bytes.ts';
import type { FileStore } from '../storage/file-store.ts';
import { isBelow } from '../storage/scanner/folders/folder-look.ts';
import { inferRoots } from '../storage/scanner/folders/infer-roots.ts';
import type { StartSettings } from './settings-format.ts';

export type KnownPaths = Pick<FileStore, 'paths' | 'hasFilesIn'>;

/** `inferred`: worked out from the files that an earlier version shared, which did not record its folders. */
export type FolderSource = 'given' | 'remembered' | 'inferred' | 'default';

export interface FolderRequest {
  readonly given: readonly string[] | undefined;
  /** Go back to the default folder, unless folders are given. */
  readonly reset: boolean;
  readonly last: StartSettings;
  readonly known: KnownPaths;
  readonly defaultFolder: () => Promise<string | undefined>;
}

export interface FolderChoice {
  readonly source: FolderSource;
  /** The paths to scan. */
  readonly paths: readonly string[];
  readonly remember: Pick<StartSettings, 'folders' | 'realPaths'>;
  readonly warnings: readonly string[];
}

interface Folder {
  readonly path: string;
  /** Where it leads, or last led. */
  readonly realPath: string;
  readonly exists: boolean;
  /** It doesn't exist and no song was ever found in it, so it is probably mistyped. */
  readonly isUnknown: boolean;
}

export async function chooseFolders(request: FolderRequest): Promise<FolderChoice> {
  const { given, reset, last } = request;
  if (given !== undefined) return useGiven(given, request);
  if (reset) return useDefault(request, []);

  const previous = await previousFolders(request);
  const usable = previous.filter(({ isUnknown }) => !isUnknown);
  const warnings = previous.filter(({ isUnknown }) => isUnknown).map(({ path }) => `forgot the folder ${pathShown(path)}, which doesn't exist and has no songs in the library`);
  if (usable.length === 0) return useDefault(request, warnings);
  return choiceOf(last.folders ? 'remembered' : 'inferred', usable, warnings);
}

async function useGiven(given: readonly string[], request: FolderRequest): Promise<FolderChoice> {
  const folders = await inspect(given, request);
  const unknown = folders.find(({ isUnknown }) => isUnknown);
  if (unknown === undefined) return choiceOf('given', folders, []);
  // The unknown folder stays in the list, in case it is a disk that will be plugged in later.
  const kept = (await previousFolders(request)).filter((old) => !old.isUnknown && !folders.some(({ realPath }) => realPath === old.realPath));
  const warning = `can't find the folder ${pathShown(unknown.path)}, so the folders from last time stay shared too`;
  return choiceOf('given', [...folders, ...kept], kept.length > 0 ? [warning] : []);
}

async function useDefault(request: FolderRequest, warnings: readonly string[]): Promise<FolderChoice> {
  const folder = await request.defaultFolder();
  return choiceOf('default', await inspect(folder === undefined ? [] : [folder], request), warnings);
}

async function previousFolders(request: FolderRequest): Promise<Folder[]> {
  const { last, known, defaultFolder } = request;
  if (last.folders) return inspect(last.folders, request);
  const withFiles = new Set<string>();
  for await (const paths of known.paths()) for (const path of paths) withFiles.add(dirname(path));
  if (withFiles.size === 0) return [];
  // Songs in the default folder most likely came from sharing all of it.
  const standard = await defaultFolder();
  const [music] = await inspect(standard === undefined ? [] : [standard], request);
  const elsewhere = [...withFiles].filter((folder) => !music || (folder !== music.realPath && !isBelow(folder, music.realPath)));
  const inferred = await inspect(await inferRoots(elsewhere), request);
  return music && elsewhere.length < withFiles.size ? [music, ...inferred] : inferred;
}

function inspect(paths: readonly string[], { last, known }: FolderRequest): Promise<Folder[]> {
  const absolute = new Set(paths.map((path) => resolve(expandHome(path))));
  return Promise.all(
    [...absolute].map(async (path) => {
      const onDisk = pathOnDisk(path);
      const exists = await stat(onDisk).then((stats) => stats.isDirectory(), () => false);
      const realPath = await realpath(onDisk, { encoding: 'buffer' }).then(pathFromBytes, () => last.realPaths?.[path] ?? path);
      return { path, realPath, exists, isUnknown: !exists && !(await known.hasFilesIn(realPath)) };
    }),
  );
}

function choiceOf(source: FolderSource, folders: readonly Folder[], warnings: readonly string[]): FolderChoice {
  const linked = folders.filter(({ path, realPath }) => path !== realPath);
  return {
    source,
    paths: folders.map(({ path, realPath, exists }) => (exists ? path : realPath)),
    remember: {
      folders: folders.map(({ path }) => path),
      realPaths: linked.length > 0 ? Object.fromEntries(linked.map(({ path, realPath }) => [path, realPath])) : undefined,
    },
    warnings,
  };
}
