// Applies the rule for backup disks after a step, and records what the computers report to be on them.
import type { World } from '../action.ts';
import { type Breach, BreachError, type View } from '../rules.ts';
import { lostExtras } from './extras.ts';
import { type BackupDisk, type DiskReport, historyOf, reportData, summaryOf } from './model.ts';
import { lostFromDisk, noticeDeletions, takeReport, unheldSongs, wrongPause } from './rules.ts';

/** Call this when the running computers are in sync. */
export function noticeUserData({ house, model }: World): void {
  for (const { name } of model.onePerNetwork) {
    const network = model.networkOf(name);
    const { likes, playlists, stations, revision: parent } = network;
    const summary = summaryOf(network);
    if (summary === parent?.summary) continue;
    const data = structuredClone({ likes, playlists, stations });
    network.revision = { data, summary, parent, atMs: house.time.wall() };
  }
}

/** A backup has to have everything from before the time that is reported for it. */
async function takeDataReport({ house, model }: World, disk: BackupDisk): Promise<void> {
  const { folder, savedAtMs, isOutranked } = await house.client(disk.computer).api('GET /api/storage/data');
  if (savedAtMs === null || isOutranked || house.places.backupDiskAt(folder) !== disk) return;
  // A computer that has just started saves what it has, before it hears what it has missed.
  const { syncedAtMs = Infinity } = model.computer(disk.computer);
  if (savedAtMs < syncedAtMs && model.othersOf(disk.computer).length > 0) return;
  const saved = historyOf(model.networkOf(disk.computer).revision).find(({ atMs }) => atMs < savedAtMs);
  if (saved) reportData(disk, saved);
}

/** From now on, a disk that any computer calls up to date has to restore every playlist and like. */
export function takeUpToDate({ model }: World, disk: BackupDisk, report: DiskReport | undefined): void {
  const { revision } = model.networkOf(disk.computer);
  if (report?.state !== 'complete' || !report.withData || !revision) return;
  // The computers warn that a restore would choose another house's backup on this disk.
  if (report.userData === 'outranked') return;
  // A house that has never had user data saves none.
  if (historyOf(revision).some(({ summary }) => summary !== 'nothing')) reportData(disk, revision);
}

/** Every computer lists the disks of its house, and knows which of them get user data. */
function wrongLists({ model }: World, views: ReadonlyMap<string, View>): Breach[] {
  const textOf = (disks: readonly Pick<BackupDisk, 'id' | 'withData'>[]): string => {
    const nameOf = (id?: string): string => model.backupDisks.find((disk) => disk.id === id)?.name ?? 'another disk';
    const names = disks.map(({ id, withData }) => `${nameOf(id)}${withData ? ' with user data' : ''}`);
    return names.sort().join(', ') || 'no disk';
  };
  return [...views].flatMap(([name, view]) => {
    const listed = textOf(view.backupDisks);
    const isListed = (disk: BackupDisk): boolean => view.backupDisks.some(({ id }) => id === disk.id);
    const expected = textOf(model.backupDisksOf(name).filter((disk) => isListed(disk) || !model.mayBeUnlisted(disk)));
    return listed === expected ? [] : { rule: 'agreement', text: `${name} lists ${listed} instead of ${expected}.` };
  });
}

/** @returns what may still be put right. @throws BreachError if a disk has lost something */
export async function checkBackups(world: World, views: ReadonlyMap<string, View>): Promise<Breach[]> {
  const { house, model } = world;
  const breaches = wrongLists(world, views);
  for (const disk of model.backupDisks) {
    const view = model.isConnected(disk) ? views.get(disk.computer) : undefined;
    if (view && disk.withData) await takeDataReport(world, disk);
    for (const { backupDisks } of view ? views.values() : [])
      takeUpToDate(
        world,
        disk,
        backupDisks.find(({ id }) => id === disk.id),
      );
    const library = view?.songs.map(({ id }) => model.titleOf(id)) ?? [];
    const contents = house.contentsOf(disk);
    if (view && !disk.sharing) noticeDeletions(model, disk, contents, library);
    const [loss] = [...lostFromDisk(model, disk, contents), ...lostExtras(model, disk, contents)];
    if (loss) throw new BreachError(loss);
    breaches.push(...unheldSongs(disk, contents));
    const report = view?.backupDisks.find(({ id }) => id === disk.id);
    if (!report) continue;
    disk.seenOnDay = model.day;
    breaches.push(...wrongPause(disk, report));
    if (!disk.sharing) breaches.push(...takeReport(model, disk, { report, library, files: contents.files }));
  }
  for (const computer of model.online) computer.syncedAtMs ??= house.time.wall();
  return breaches;
}
