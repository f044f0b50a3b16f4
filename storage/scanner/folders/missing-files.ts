// Gathers the facts about the files that a look didn't find, and has evidence.ts judge them place by place.
import { dirname, resolve, sep } from 'node:path';
import { groupBy } from '../../../lib/collections/group-by.ts';
import { type DiskOf, UNKNOWN_DISK } from '../../disks/disk.ts';
import { lookUpStats } from '../../gate/look-up.ts';
import { judgeOf, mayBeOtherDisk, type PlaceFacts, type Survivor } from './evidence.ts';
import { type FileIndex, isAlike } from './file-index.ts';
import type { Findings } from './folder-look.ts';
import { DISK_AWAY, type Problem, reasonOf, ROOT_AWAY } from './folder.ts';
import { isBelow, isWithin } from './is-below.ts';
import type { KnownFolders } from './known-folders.ts';

/** The files share one gate, so that a former music folder that hangs is only waited for once. */
const GATE = 'missing files';

export interface MissingFilesOptions {
  readonly roots: readonly string[];
  readonly nested?: readonly string[];
  /** The music folders before these. */
  readonly former?: readonly string[];
  readonly index: FileIndex;
  readonly folders: KnownFolders;
  /** Without it, no disk is taken for a pool. */
  readonly diskOf?: DiskOf | undefined;
}

export interface Signs {
  /** The folders in which the watcher has just reported changes. */
  readonly events: ReadonlySet<string>;
  /** The files and folders that it has seen go or come. */
  readonly moved: ReadonlySet<string>;
  /** Whether this program removed a file, or a person gave up the songs of its place. */
  readonly isConfirmed: (path: string, place: string) => boolean;
}

/** A place that is empty or not there, and whose songs are kept. */
export interface AwayPlace extends Problem {
  readonly songs: number;
}

export interface Judgement {
  /** Known files that were deleted, or are no longer shared. */
  readonly gone: readonly string[];
  /** Those among them that a rule leaves out, or that are still in a former music folder. */
  readonly unshared: ReadonlySet<string>;
  /** Songs that are lost from now on, with their places. */
  readonly lost: ReadonlyMap<string, string>;
  /** The songs among `gone` that nobody saw going from a disk that may be a pool, with their places, disk by disk. A pool
   *  can lose one drive while the files on the others stay unchanged, so vanished-songs.ts has the last word. */
  readonly vanished: readonly ReadonlyMap<string, string>[];
  /** Lost songs that are back at their paths. */
  readonly returned: readonly string[];
  readonly away: readonly AwayPlace[];
}

interface FoundAgain extends Survivor {
  readonly seen: Survivor['seen'] & { readonly path: string };
  /** The path under which it is known. */
  readonly from: string;
}

interface PlaceCase {
  readonly place: string;
  /** The files that are missing from it. */
  readonly paths: readonly string[];
  readonly facts: Omit<PlaceFacts, 'survivors'> & { readonly survivors: readonly FoundAgain[] };
  readonly signs: Signs;
  readonly deadLinks: ReadonlySet<string>;
}

interface PlaceJudgement extends Pick<Judgement, 'away' | 'gone'> {
  readonly place: string;
  readonly lost: readonly [path: string, place: string][];
  /** The songs among `gone` that nobody saw going. */
  readonly unwatched: readonly string[];
  readonly mayBeReplaced: boolean;
}

export class MissingFiles {
  readonly #options: MissingFilesOptions;
  /** The music folders, links and mounts that have been seen, and whether each is a link. */
  readonly #tops = new Map<string, { readonly isLink: boolean }>();
  /** The identity of each of them at the previous look, or null if it was away. */
  #identities = new Map<string, string | null>();
  #former: readonly string[];
  #away: readonly AwayPlace[] = [];
  #deadLinks: readonly string[] = [];

  constructor(options: MissingFilesOptions) {
    this.#options = options;
    this.#former = options.former ?? [];
  }

  get away(): readonly AwayPlace[] {
    return this.#away;
  }

  /** One dead link to a song for each place that has any. Its disk's return causes no event, so it has to be polled. */
  get deadLinks(): readonly string[] {
    return this.#deadLinks;
  }

  addPlace(path: string, { isLink }: { readonly isLink: boolean }): void {
    this.#tops.set(path, { isLink });
  }

  /** Judges a look at some folders. @returns undefined if a place has to be seen as a whole first */
  async judgePart(findings: Findings, signs: Signs): Promise<Judgement | undefined> {
    const judgement = await this.#judge(findings, signs);
    const wasAway = ({ path }: AwayPlace): boolean => this.#away.some((place) => place.path === path);
    const hasReturned = ({ path }: AwayPlace): boolean => !this.#isVacant(path);
    if (judgement.lost.size > 0 || judgement.vanished.length > 0) return undefined;
    if (!judgement.away.every(wasAway) || this.#away.some(hasReturned)) return undefined;
    if (this.#deadLinks.some((link) => findings.present.has(link))) return undefined;

    this.#remember();
    return { ...judgement, away: this.#away };
  }

  async judgeAll(findings: Findings, signs: Signs): Promise<Judgement> {
    const judgement = await this.#judge(findings, signs);
    this.#away = judgement.away;
    const deadLinks = findings.missing.filter((path) => findings.deadLinks.has(path));
    this.#deadLinks = Array.from(groupBy(deadLinks, this.#placeFinder()).values(), (links) => links[0] as string);

    // A former music folder inside a present one is an ordinary folder from now on.
    this.#former = this.#former.filter((folder) => !this.#isShared(folder));
    this.#remember();
    return judgement;
  }

  async #judge(findings: Findings, signs: Signs): Promise<Judgement> {
    const { index } = this.#options;
    const returned = this.#returned(findings);
    if (findings.missing.length === 0)
      return { gone: [], unshared: new Set(), lost: new Map(), vanished: [], returned, away: [] };

    const placeOf = this.#placeFinder();
    const unshared = await this.#inFormerFolders(findings.missing, placeOf);
    const stayed = [...this.#survivors(findings), ...unshared].filter(
      ({ from, seen }) => from === seen.path || placeOf(from) === placeOf(seen.path),
    );
    const survivors = groupBy(stayed, ({ from }) => placeOf(from));

    const leftOut = new Set(findings.leftOut.map(({ path }) => path));
    const excluded = findings.missing.filter((path) => isWithin(path, leftOut) && !index.lost.placeOf(path));
    const existing = new Set([...unshared.map(({ from }) => from), ...excluded]);
    const missing = findings.missing.filter((path) => !existing.has(path));
    const places = Array.from(groupBy(missing, placeOf), ([place, paths]) => {
      const history = this.#historyOf(place, placeOf);
      const facts = { history, isVacant: this.#isVacant(place), survivors: survivors.get(place) ?? [] };
      return this.#judgePlace({ place, paths, facts, signs, deadLinks: findings.deadLinks });
    });

    return {
      gone: [...existing, ...places.flatMap(({ gone }) => gone)],
      unshared: existing,
      lost: new Map(places.flatMap(({ lost }) => lost).filter(([path]) => !existing.has(path))),
      vanished: await this.#vanishedFromPools(places),
      returned,
      away: places.flatMap(({ away }) => away),
    };
  }

  /** A share may be a pool of drives, and so may a disk that the system can't identify, such as mergerfs. A
   *  disk that may have been replaced is just as unknown. */
  async #vanishedFromPools(places: readonly PlaceJudgement[]): Promise<Judgement['vanished']> {
    const { diskOf } = this.#options;
    const byDisk = new Map<string, Map<string, string>>();
    for (const { place, unwatched, mayBeReplaced } of places) {
      const disk = unwatched.length > 0 && (await diskOf?.(place).catch(() => UNKNOWN_DISK));
      if (!disk || (!disk.isShare && disk.ids.length > 0 && !mayBeReplaced)) continue;
      const songs = byDisk.getOrInsert(`${disk.ids.toSorted().join()} ${disk.volume}`, new Map());
      for (const path of unwatched) songs.set(path, place);
    }
    return [...byDisk.values()];
  }

  #judgePlace({ place, paths, facts, signs, deadLinks }: PlaceCase): PlaceJudgement {
    const { index } = this.#options;
    const judge = judgeOf(facts);
    const isConfirmed = (path: string): boolean => signs.isConfirmed(path, index.lost.placeOf(path) ?? place);
    const verdicts = groupBy(paths, (path) =>
      judge({
        isConfirmed: isConfirmed(path),
        wasLost: index.lost.placeOf(path) !== undefined,
        hasEvent: isWithin(dirname(path), signs.events),
        isDeadLink: deadLinks.has(path),
      }),
    );

    const isSong = (path: string): boolean => index.get(path)?.song === true;
    const isUnmarkedSong = (path: string): boolean => isSong(path) && index.lost.placeOf(path) === undefined;
    const lost = verdicts.get('lost') ?? [];
    const newlyLost = lost.filter(isUnmarkedSong);
    // A new disk may have another song under a known path, which only shows once the file has been read.
    const mayBeNewDisk = newlyLost.some((path) => !deadLinks.has(path));
    const changed = mayBeNewDisk ? facts.survivors.filter(({ known, seen }) => !isAlike(known, seen)) : [];

    const deleted = verdicts.get('deleted') ?? [];
    const wasWatched = (path: string): boolean => facts.history === 'stayed' && isWithin(path, signs.moved);
    const away = verdicts.get('away');
    return {
      place,
      mayBeReplaced: mayBeOtherDisk(facts),
      unwatched: deleted.filter((path) => isSong(path) && !isConfirmed(path) && !wasWatched(path)),
      gone: [...deleted, ...lost.filter((path) => !isSong(path))],
      lost: [...newlyLost, ...changed.map(({ from }) => from).filter(isUnmarkedSong)].map((path) => [path, place]),
      away: away ? [{ path: place, reason: this.#whyAway(place), songs: away.filter(isUnmarkedSong).length }] : [],
    };
  }

  /** The files that still exist, but whose folder is no longer shared. */
  async #inFormerFolders(missing: readonly string[], placeOf: (path: string) => string): Promise<FoundAgain[]> {
    const mayExist = (path: string): boolean => !this.#isShared(path) || this.#isFormer(placeOf(path));

    const found: FoundAgain[] = [];
    for (const [folder, paths] of groupBy(missing.filter(mayExist), dirname)) {
      if (!(await lookUpStats(folder, { group: GATE }))) continue;
      for (const path of paths) {
        const stats = await lookUpStats(path, { group: GATE });
        const known = this.#options.index.get(path);
        if (!stats || !known) continue;
        // The known ctime may be that of a sidecar, which is later.
        const ctimeMs = Math.max(stats.ctimeMs, known.ctimeMs);
        const seen = { path, sizeBytes: stats.size, mtimeMs: stats.mtimeMs, ctimeMs, inode: stats.ino };
        found.push({ known, seen, from: path });
      }
    }
    return found;
  }

  #survivors({ present, renamed }: Findings): FoundAgain[] {
    const { index } = this.#options;
    const files = [...Array.from(present.values(), (file) => ({ from: file.path, file })), ...renamed];
    return files.flatMap(({ from, file: seen }) => {
      const known = index.get(from);
      return known ? { known, seen, from } : [];
    });
  }

  #returned({ present }: Findings): string[] {
    const { index } = this.#options;
    if (index.lost.counts.size === 0) return [];
    return [...present.values()]
      .filter((file) => index.lost.placeOf(file.path) !== undefined && isAlike(index.get(file.path), file))
      .map(({ path }) => path);
  }

  /** A file belongs to the innermost place around it. Without one, its own folder stands in. */
  #placeFinder(): (path: string) => string {
    const { roots, nested = [], index } = this.#options;
    const disks = index.disks().map((disk) => resolve(disk));
    const places = new Set([...roots, ...nested, ...this.#former, ...this.#tops.keys(), ...disks]);
    for (const place of index.lost.counts.keys()) if (!this.#isShared(place)) places.add(place);

    return (path) => {
      for (let at = dirname(path); ; at = dirname(at)) {
        if (places.has(at)) return at;
        if (at === dirname(at)) return dirname(path);
      }
    };
  }

  #historyOf(place: string, placeOf: (path: string) => string): PlaceFacts['history'] {
    const before = this.#identities.get(place);
    if (before === null) return 'was-away';
    if (before === undefined) return 'unknown';

    const now = this.#options.folders.get(place)?.identity;
    // No system removes a link when its disk goes, so the place around the link tells how it went.
    if (now === undefined && this.#isLink(place)) return this.#historyOf(placeOf(place), placeOf);
    return now === before ? 'stayed' : 'unknown';
  }

  #isVacant(place: string): boolean {
    const { folders } = this.#options;
    if (!this.#isShared(place) || this.#isFormer(place)) return false;
    // Desktops remove the folder of a stick that is taken out.
    return folders.get(place) === undefined ? !this.#isLink(place) : folders.isEmpty(place);
  }

  #whyAway(place: string): string {
    const { roots, nested = [], folders } = this.#options;
    if (![...roots, ...nested].includes(place)) return DISK_AWAY;
    return folders.get(place) ? ROOT_AWAY : reasonOf({ code: 'ENOENT' });
  }

  #isLink(place: string): boolean {
    return this.#tops.get(place)?.isLink ?? this.#options.index.disks().includes(place + sep);
  }

  #isFormer(place: string): boolean {
    const { roots, nested = [] } = this.#options;
    return this.#former.includes(place) && !roots.includes(place) && !nested.includes(place);
  }

  #isShared(path: string): boolean {
    return this.#options.roots.some((root) => path === root || isBelow(path, root));
  }

  #remember(): void {
    const { roots, nested = [], index, folders } = this.#options;
    const absent = new Set([...folders.missing.keys(), ...this.#away.map(({ path }) => path)]);
    const places = [...roots, ...nested, ...this.#tops.keys(), ...index.disks().map((disk) => resolve(disk))];
    this.#identities = new Map(
      places.map((place) => [place, isWithin(place, absent) ? null : (folders.get(place)?.identity ?? null)]),
    );
  }
}
