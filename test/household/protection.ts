// The rule for protection, counted in disks. Like the model, it imports nothing from the product.
import type { Holding, Model } from './model.ts';
import type { Breach, View } from './rules.ts';

/** A computer or a backup disk counts for this long after it was last seen. */
const SEEN_DAYS = 30;

/** Whether something is left of a song after the loss of any one disk, and after the deletion of all its originals. */
export function survives(song: string, holdings: readonly Holding[]): boolean {
  const own = holdings.filter((holding) => holding.song === song);
  return own.some(({ kind }) => kind === 'copy') && new Set(own.map(({ disk }) => disk)).size >= 2;
}

/** What is out of reach but was seen recently. Nobody can know what has happened to it since. */
export function recentlySeen(model: Model, viewer: string, holdings: readonly Holding[]): Holding[] {
  const { departed, lastSeen } = model.networkOf(viewer);
  const { network } = model.computer(viewer);
  const isRecent = (day: number): boolean => model.wasClockWrong || model.day - day <= SEEN_DAYS;
  const isAway = (name: string): boolean => !model.online.some((one) => one.name === name && one.network === network);
  return [
    ...[...lastSeen].flatMap(([name, seen]) =>
      isAway(name) && !departed.has(name) && isRecent(seen.day) ? seen.holdings : [],
    ),
    ...holdings.filter(
      (each) =>
        each.backupDisk &&
        !each.backupDisk.sharing &&
        !model.isConnected(each.backupDisk) &&
        model.seemsIntact(each) &&
        isRecent(each.backupDisk.seenOnDay),
    ),
  ];
}

/** `safe` may only count songs that would survive. drill.ts and backups/actions/restores.ts also fetch their bytes. */
export function overstatedProtection(model: Model, viewer: string, view: View, holdings: readonly Holding[]): Breach[] {
  const present = holdings.filter((each) => model.isReachable(each, viewer) && model.seemsIntact(each));
  const known = [...present, ...recentlySeen(model, viewer, holdings)];
  const titles = new Map([...model.songs.values()].map(({ id, title }) => [id, title]));
  const check = (claimed: number, claim: string, holds: (song: string) => boolean): Breach[] => {
    // A damaged file without any good copy may have become a song of its own, which the model doesn't follow.
    const actual = view.songs.filter(({ id }) => !titles.has(id) || holds(titles.get(id) as string)).length;
    const text = `On ${viewer}, safe counts ${claimed} ${claim}, but only ${actual} have a spare and two disks.`;
    return claimed > actual ? [{ rule: 'protection', text }] : [];
  };
  const isOnTwoComputers = (song: string): boolean =>
    new Set(present.flatMap((each) => (each.song === song ? each.computer : []))).size >= 2;
  return [
    ...check(view.protectedSongs, 'protected', (song) => survives(song, known)),
    ...check(view.protectedOnline, 'protected online', (song) => survives(song, present) && isOnTwoComputers(song)),
  ];
}
