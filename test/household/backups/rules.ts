// The rule for backup disks: whatever was reported as backed up stays restorable, until a person lets it go or its time
// is up. Like the model, it imports nothing from the product.
import { type Model, TRASH_DAYS } from '../model.ts';
import type { Breach } from '../rules.ts';
import {
  type BackupDisk,
  type Contents,
  type DiskReport,
  historyOf,
  itemsOf,
  type ReportedSong,
  type Revision,
} from './model.ts';

const WEEK_DAYS = 7;

const loss = (text: string): Breach => ({ rule: 'loss', text });

export const mustBeInMusic = ({ deletion, isHeld = false }: ReportedSong): boolean =>
  !deletion || (isHeld && !deletion.isEmptied);

export function mayGo(model: Model, disk: BackupDisk, { deletion, isHeld }: ReportedSong): boolean {
  if (!deletion) return false;
  return deletion.isEmptied || (!isHeld && disk.limitBytes !== undefined && model.day - deletion.day >= TRASH_DAYS);
}

/**
 * Follows the deletions in a disk's house. Call this while it is connected, because only then does it hear of them.
 * @param library the songs that are still listed, as a deleted one is while a lost computer is thought to have it
 */
export function noticeDeletions(model: Model, disk: BackupDisk, { files }: Contents, library: readonly string[]): void {
  const { deletedSongs } = model.networkOf(disk.computer);
  const recent: ReportedSong[] = [];
  let isNews = false;
  for (const [song, reported] of disk.reportedSongs) {
    const deletion = deletedSongs.get(song);
    if (!deletion) continue;
    if (reported.deletion !== deletion) {
      Object.assign(reported, { deletion, isHeld: false });
      isNews = true;
    }
    if (!deletion.isEmptied && model.day - deletion.day < WEEK_DAYS && !library.includes(song)) recent.push(reported);
  }
  const songs = new Set([...disk.reportedSongs.keys(), ...files.map(({ song }) => song), ...library]);
  if (isNews && 2 * recent.length > songs.size) for (const reported of recent) reported.isHeld = true;
}

/** The reported revision and all that came from it, the earliest first. */
export const successorsOf = (model: Model, reported: Revision): Revision[] =>
  [...new Set(model.networks.flatMap(({ revision }) => historyOf(revision).reverse()))].filter((revision) =>
    historyOf(revision).includes(reported),
  );

/** What a restore may bring back: the latest data, but not that of a house that started without the earlier data. */
export function restorableData(model: Model, { reportedData }: BackupDisk): Revision[] {
  const origin = historyOf(reportedData[0]).at(-1);
  return reportedData.flatMap((one) => (origin && historyOf(one).includes(origin) ? successorsOf(model, one) : []));
}

/** The states of later houses that were rebuilt from an older backup than this disk's, and so lack some of its data. */
export function divergedData(model: Model, { reportedData: [reported] }: BackupDisk): Revision[] {
  if (!reported) return [];
  const histories = model.networks.map(({ revision }) => historyOf(revision));
  const later = histories.slice(histories.findIndex((history) => history.includes(reported)) + 1);
  const isRelated = (revision: Revision): boolean => historyOf(reported).includes(revision);
  return later.filter((history) => history.some(isRelated) && !history.includes(reported)).flat();
}

/** A disk's offers must bring back every house's reported data, unless a person removed it afterwards. */
export const owedItems = (model: Model, { reportedData }: BackupDisk): string[] =>
  reportedData.flatMap((reported) =>
    itemsOf(reported.data).filter((item) =>
      successorsOf(model, reported).every(({ data }) => itemsOf(data).includes(item)),
    ),
  );

/** Waiting doesn't put these right: a file that is written again was still missing in between. */
export function lostFromDisk(model: Model, disk: BackupDisk, { files, data, stamps }: Contents): Breach[] {
  const breaches: Breach[] = [];
  for (const [song, reported] of disk.reportedSongs) {
    const intact = files.filter((file) => file.song === song && file.isIntact);
    if (intact.length === 0 && !mayGo(model, disk, reported))
      breaches.push(loss(`"${song}" was reported as backed up, but is gone from ${disk.name}.`));
    else if (!reported.deletion && !intact.some(({ isInMusic }) => isInMusic))
      breaches.push(loss(`"${song}" has left the Music folder of ${disk.name}, although nobody deleted it.`));
  }
  for (const reported of disk.reportedData) {
    if (successorsOf(model, reported).some(({ summary }) => [...data.values()].includes(summary))) continue;
    breaches.push(loss(`${disk.name} lacks the user data that was reported as saved: ${reported.summary}.`));
  }
  if (data.size > 0 && !disk.hadConsent)
    breaches.push({ rule: 'privacy', text: `${disk.name} has user data, which nobody agreed to.` });
  const untouchable = disk.leftAs ?? disk.foreignFiles;
  for (const path of new Set([...untouchable.keys(), ...(disk.leftAs ? stamps.keys() : [])])) {
    if (stamps.get(path) !== untouchable.get(path))
      breaches.push(loss(`${path} on ${disk.name} has changed, but should have been left alone.`));
  }
  return breaches;
}

/** The first songs of a mass deletion may be in the Deleted folder until the disk has heard of the rest. */
export const unheldSongs = (disk: BackupDisk, { files }: Contents): Breach[] =>
  [...disk.reportedSongs].flatMap(([song, reported]) =>
    mustBeInMusic(reported) && !files.some((file) => file.song === song && file.isInMusic)
      ? loss(`"${song}" has left the Music folder of ${disk.name} in a mass deletion that nobody confirmed.`)
      : [],
  );

/** A disk is paused for as long as a music folder lies inside its backup, and names the computer that shares it. */
export function wrongPause({ name, sharing }: BackupDisk, { state, sharedBy = [] }: DiskReport): Breach[] {
  const said = sharedBy.join(' and ') || 'nobody';
  const actual = sharing?.computer ?? 'nobody';
  if (said === actual && (state === 'paused') === Boolean(sharing)) return [];
  return [{ rule: 'protection', text: `${name} is called ${state} and shared by ${said}, but ${actual} shares it.` }];
}

/** Checks a connected disk's report against its files. From then on, the songs that it counts have to stay. */
export function takeReport(
  model: Model,
  disk: BackupDisk,
  { report, library, files }: { report: DiskReport; library: readonly string[]; files: Contents['files'] },
): Breach[] {
  // Nobody can know about damage before the file is read.
  const present = library.filter((song) => files.some((file) => file.song === song));
  const claimed = report.state === 'complete' ? library.length : report.songs;
  const text = `${disk.name} is called ${report.state}, with ${claimed} songs, but has only ${present.length}.`;
  if (claimed > present.length) return [{ rule: 'protection', text }];
  for (const song of disk.reportedSongs.keys())
    if (!files.some((file) => file.song === song && file.isIntact)) disk.reportedSongs.delete(song);
  // A smaller number doesn't say which songs it means.
  if (claimed < present.length) return [];
  const { deletedSongs } = model.networkOf(disk.computer);
  for (const { song, isIntact, isInMusic } of files)
    if (isIntact && isInMusic && present.includes(song) && !deletedSongs.has(song)) disk.reportedSongs.set(song, {});
  return [];
}
