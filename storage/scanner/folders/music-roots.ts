// Finds the real paths of the music folders. Songs are known by those, so a folder that can't be resolved for now
// must not look as if it had been removed.
import { join, parse, relative, resolve, sep } from 'node:path';
import { codeOf } from '../../../lib/errors.ts';
import { pathFromBytes, pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { realpath } from '../../gate/fs.ts';
import type { Gate } from '../../gate/gate.ts';
import { isDiskFault } from '../../gate/presence.ts';
import type { FileIndex } from './file-index.ts';
import { FolderGates, targetOf } from './folder-gates.ts';
import { isBelow } from './folder-look.ts';

/** Linux gives up after as many. */
const LINKS_MAX = 40;

interface Folder {
  readonly path: string;
  /** The real path, or as far as the links could be followed. */
  target: string;
  /** `unknown` until the first answer and after a fault of the disk; `absent` after any other error. */
  state: 'unknown' | 'resolved' | 'absent';
}

export interface Roots {
  readonly roots: readonly string[];
  /** Music folders inside the roots. */
  readonly nested: readonly string[];
  /** Folders with known songs outside the roots, which may belong to a music folder that isn't responding. */
  readonly kept: readonly string[];
}

export class MusicRoots {
  readonly gates: FolderGates;
  /** Resolves once every folder has answered or is away. */
  readonly ready: Promise<unknown>;
  readonly #folders: readonly Folder[];
  /** The real paths of the folders that these replace, and of those before. */
  readonly removed: readonly string[];

  /** Puts the folders behind gates at once. @param before the folders that these replace */
  constructor(paths: readonly string[], onChange: (folder: string) => void, before?: MusicRoots) {
    this.gates = new FolderGates(onChange);
    const former = before ? before.#folders : [];
    this.#folders = paths
      .map((path) => resolve(path))
      .map((path) => ({ path, target: former.find((one) => one.path === path)?.target ?? path, state: 'unknown' }));
    this.removed = [...new Set([...(before?.removed ?? []), ...former.map(({ target }) => target)])];
    this.ready = this.resolveRest();
  }

  /**
   * @param asked limits this to the music folders with these paths
   * @returns whether another folder's real path is known now
   */
  async resolveRest(asked?: ReadonlySet<string>): Promise<boolean> {
    const rest = this.#folders.filter(
      ({ path, target, state }) => state !== 'resolved' && (!asked || asked.has(path) || asked.has(target)),
    );
    await Promise.all(rest.map((folder) => this.#resolve(folder)));
    return rest.some(({ state }) => state === 'resolved');
  }

  /** The folders to scan. While an unresolved music folder might lead anywhere, known songs outside the current and
   *  former music folders may be its songs, so their folders are kept. */
  current(index: FileIndex): Roots {
    const isCertain = ({ target, state }: Folder): boolean => state === 'resolved' || index.isPopulated(target);
    const all = [...new Set(this.#folders.map((folder) => (isCertain(folder) ? folder.target : folder.path)))];
    const nested = all.filter((path) => all.some((other) => isBelow(path, other)));
    const isInDoubt = this.#folders.some((folder) => folder.state === 'unknown' && !isCertain(folder));
    const explained = new Set(isInDoubt ? index.folders([...all, ...this.removed]) : []);
    const isStray = (folder: string): boolean => !explained.has(folder) && !all.some((root) => isBelow(root, folder));
    const kept = isInDoubt ? index.folders().filter(isStray) : [];
    return { roots: all.filter((path) => !nested.includes(path)), nested, kept };
  }

  /** The paths of a file below the music folders as they were given, which may be links. */
  givenPathsOf(real: string): string[] {
    const around = this.#folders.filter(({ target }) => isBelow(real, target));
    return around.map(({ path, target }) => (path === target ? real : join(path, relative(target, real))));
  }

  async #resolve(folder: Folder): Promise<void> {
    const gate = this.gates.add(folder.path);
    const leadsTo = (target: string): void => void this.gates.add((folder.target = target), gate);
    leadsTo(folder.target);
    try {
      // `realpath` tells nothing if the last step hangs, and songs may be requested by their real paths meanwhile.
      for await (const target of followLinks(folder.path, gate)) leadsTo(target);
      leadsTo(pathFromBytes(await realpath(pathOnDisk(folder.path), { encoding: 'buffer' })));
      folder.state = 'resolved';
    } catch (error) {
      folder.state = isDiskFault(error) ? 'unknown' : 'absent';
    }
  }
}

/** Yields the path again each time that a link in it has been replaced with its target. */
async function* followLinks(path: string, gate: Gate | undefined, linksLeft = LINKS_MAX): AsyncGenerator<string> {
  let at = parse(path).root;
  const names = path.slice(at.length).split(sep);
  while (names.length > 0 && linksLeft > 0) {
    at = join(at, names.shift()!);
    const target = await targetOf(at, gate).catch((error: unknown) => {
      if (isDiskFault(error) || codeOf(error) === 'ENOENT') throw error;
    });
    if (!target) continue;
    yield join(target, ...names);
    return yield* followLinks(join(target, ...names), gate, linksLeft - 1);
  }
}
