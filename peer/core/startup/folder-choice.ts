// Decides which music folders a run shares. Leaving a folder out withdraws its songs from the whole house, so that only happens
// when somebody asks for it, and never because of a typo, an unplugged disk or an upgrade.
import { dirname, resolve } from 'node:path';
import { expandHome } from '../../../lib/system/home-path.ts';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import type { FileStore } from '../../../storage/file-store.ts';
import { lookUpFolder, lookUpRealPath, NO_ANSWER, unlessStalled } from '../../../storage/gate/look-up.ts';
import { isBelow } from '../../../storage/scanner/folders/folder-look.ts';
import { inferRoots } from '../migrations/infer-roots.ts';
import { isSharedWith } from '../../../storage/scanner/folders/is-shared.ts';
import type { StartSettings } from '../settings/settings-format.ts';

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
  readonly remember: Pick<StartSettings, 'addedFolders' | 'folders' | 'realPaths'>;
  readonly warnings: readonly string[];
  /** The default folder, if all chosen folders look mistyped. It may be private, so it is only suggested. */
  readonly suggestedFolder?: string | undefined;
}

/** A folder that the last run shared, and this one doesn't. */
export interface DroppedFolder {
  readonly path: string;
  /** It can't be found now, so it can't be shared again until it is back. */
  readonly isMissing: boolean;
  /** The folders inside it that are still shared. */
  readonly except: readonly string[];
}

interface Folder {
  readonly path: string;
  /** The path with its links resolved. If they can't be followed now, it is the last known one. */
  readonly realPath: string;
  readonly exists: boolean;
  /** It doesn't exist and no song was ever found in it, so it is probably mistyped. */
  readonly isUnknown: boolean;
}

export async function chooseFolders(request: FolderRequest): Promise<FolderChoice> {
  const choice = await chooseStartFolders(request);
  if (request.last.addedFolders === undefined) return choice;
  if (request.reset) return { ...choice, remember: { ...choice.remember, addedFolders: undefined } };

  const listed = await inspect(choice.paths, request);
  const added = (await addedFolders(request)).filter(
    (one) => !listed.some(({ realPath }) => realPath === one.realPath),
  );
  return { ...choice, paths: [...choice.paths, ...added.map(({ path }) => path)] };
}

/** The folders that stop being shared if `paths` are shared from now on. */
export async function droppedFolders(paths: readonly string[], request: FolderRequest): Promise<DroppedFolder[]> {
  if (request.given === undefined && !request.reset) return [];
  const shared = await inspect(paths, request);
  const dropped: DroppedFolder[] = [];

  for (const old of await previousFolders(shared, request)) {
    if (old.isUnknown || (await isCovered(old, shared))) continue;
    const except = shared.filter(({ realPath }) => isBelow(realPath, old.realPath)).map(({ path }) => path);
    dropped.push({ path: old.path, isMissing: !old.exists, except });
  }
  return dropped;
}

async function previousFolders(shared: readonly Folder[], request: FolderRequest): Promise<Folder[]> {
  const { folders, addedFolders: added = [] } = request.last;
  if (folders !== undefined) return inspect([...folders, ...added], request);
  // The first releases didn't record their folders. A share that hangs while they are inferred mustn't stop a start.
  return inferOutside(shared, await foldersWithFiles(request), request).catch(() => []);
}

/** A parent doesn't cover a folder that its scan leaves out, such as a hidden one. */
async function isCovered(folder: Folder, shared: readonly Folder[]): Promise<boolean> {
  for (const parent of shared.filter((one) => contains(one, folder.realPath)))
    if (!folder.exists || (await isSharedWith(folder.realPath, { root: parent.realPath }))) return true;
  return false;
}

const addedFolders = (request: FolderRequest): Promise<Folder[]> =>
  inspect(request.reset ? [] : (request.last.addedFolders ?? []), request);

/** The folders apart from those that were added while running. */
async function chooseStartFolders(request: FolderRequest): Promise<FolderChoice> {
  const { given, reset, last } = request;
  if (given !== undefined) return keepingSongs('given', await inspect(given, request), request);
  if (reset) return choiceOf('default', await defaultFolders(request), []);
  if (last.folders === undefined) return firstChoice(request);

  const remembered = await inspect(last.folders, request);
  if (await isOnlyDefault(remembered, request)) return choiceOf('default', remembered, []);

  const choice = await keepingSongs('remembered', remembered, request);
  const typos = remembered.filter(({ isUnknown }) => isUnknown);
  if (choice.warnings.length > 0 || typos.length === remembered.length) return choice;

  const warnings = typos.map(
    ({ path }) => `forgot the folder ${displayPath(path)}, which doesn't exist and has no songs in the library`,
  );
  return choiceOf(
    'remembered',
    remembered.filter(({ isUnknown }) => !isUnknown),
    warnings,
  );
}

/** Whether the remembered folders are what a reset would choose anyway. */
async function isOnlyDefault([folder, another]: readonly Folder[], request: FolderRequest): Promise<boolean> {
  if (!folder?.exists || another || request.last.addedFolders?.length) return false;
  const standard = await unlessStalled(request.defaultFolder(), () => true);
  return typeof standard === 'string' && resolve(standard) === folder.path;
}

/** If one of the folders looks mistyped, adds whatever was shared before. The doubtful one stays in the list, since it may be a
 *  disk that will be plugged in later. */
async function keepingSongs(
  source: FolderSource,
  folders: readonly Folder[],
  request: FolderRequest,
): Promise<FolderChoice> {
  const unknown = folders.find(({ isUnknown }) => isUnknown);
  if (unknown === undefined) return choiceOf(source, folders, []);

  const previous = await inspect(request.last.folders ?? [], request);
  const kept = previous.filter((old) => !old.isUnknown && !folders.some(({ realPath }) => realPath === old.realPath));
  kept.push(...(await inferOutside([...folders, ...kept], await foldersWithFiles(request), request)));
  const warning = `can't find a folder at ${displayPath(unknown.path)}, so the folders shared last time are still shared`;
  if (kept.length > 0) return choiceOf(source, [...folders, ...kept], [warning]);

  const sharesNothing = folders.every(({ isUnknown }) => isUnknown) && !request.last.addedFolders?.length;
  const suggestedFolder = sharesNothing ? await request.defaultFolder() : undefined;
  return { ...choiceOf(source, folders, []), suggestedFolder };
}

/** For a plain start with nothing remembered: the very first one, or the first after an upgrade. */
async function firstChoice(request: FolderRequest): Promise<FolderChoice> {
  const withFiles = await foldersWithFiles(request);
  const standard = await defaultFolders(request);
  // Without a default folder nothing is remembered, so that the next start looks for it again.
  if (withFiles.length === 0)
    return { ...choiceOf('default', standard, []), ...(standard.length === 0 && { remember: {} }) };
  // A plain start has always shared the whole default folder.
  const used = standard.filter((folder) => withFiles.some((path) => contains(folder, path)));
  return choiceOf('inferred', [...used, ...(await inferOutside(used, withFiles, request))], []);
}

async function defaultFolders(request: FolderRequest): Promise<Folder[]> {
  const folder = await request.defaultFolder();
  return inspect(folder === undefined ? [] : [folder], request);
}

async function foldersWithFiles({ known }: FolderRequest): Promise<string[]> {
  const folders = new Set<string>();
  for await (const paths of known.paths()) for (const path of paths) folders.add(dirname(path));
  return [...folders];
}

const contains = ({ realPath }: Folder, path: string): boolean => path === realPath || isBelow(path, realPath);

/** Music folders for the known files that `folders` don't cover. */
async function inferOutside(
  folders: readonly Folder[],
  withFiles: readonly string[],
  request: FolderRequest,
): Promise<Folder[]> {
  const covered = [...folders, ...(await addedFolders(request))];
  return inspect(
    await inferRoots(withFiles.filter((path) => !covered.some((folder) => contains(folder, path)))),
    request,
  );
}

function inspect(paths: readonly string[], request: FolderRequest): Promise<Folder[]> {
  const absolute = new Set(paths.map((path) => resolve(expandHome(path))));
  return Promise.all([...absolute].map((path) => inspectOne(path, request)));
}

async function inspectOne(path: string, request: FolderRequest): Promise<Folder> {
  const { last, known } = request;
  const lastRealPath = last.realPaths?.[path] ?? path;
  let found = await lookUpFolder(path);
  if (found === NO_ANSWER) {
    // Only a new path is worth waiting for: if it is mistyped, the songs shared so far have to be kept.
    const isListed = last.folders?.includes(path) || last.addedFolders?.includes(path);
    if (isListed || (await known.hasFilesIn(lastRealPath)) || (await foldersWithFiles(request)).length === 0)
      return { path, realPath: lastRealPath, exists: false, isUnknown: false };
    found = await lookUpFolder(path, { isPatient: true });
  }

  const exists = typeof found === 'string';
  const realPath = (await lookUpRealPath(path, { isPatient: true })) ?? lastRealPath;
  return { path, realPath, exists, isUnknown: !exists && !(await known.hasFilesIn(realPath)) };
}

function choiceOf(source: FolderSource, folders: readonly Folder[], warnings: readonly string[]): FolderChoice {
  const linked = folders.filter(({ path, realPath }) => path !== realPath);
  return {
    source,
    paths: folders.map(({ path, realPath, exists }) => (exists ? path : realPath)),
    remember: {
      folders: folders.map(({ path }) => path),
      realPaths:
        linked.length > 0 ? Object.fromEntries(linked.map(({ path, realPath }) => [path, realPath])) : undefined,
    },
    warnings,
  };
}
