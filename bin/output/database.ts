// Messages of `start` and `status` about a database that has lost changes.
import type { StatusJson } from '../../lib/api/status.ts';
import type { Problem } from '../../lib/problems/kinds.ts';
import { commandFor, runHere } from './advice.ts';
import { printable, quoted } from './text.ts';

const CHECK_PRIVACY =
  'A playlist or listening history that was made private may be shared again. Check those settings, because a backup ' +
  'only has the privacy changes that were made before it was saved.';
const noBackupText = (): string =>
  `There is no daily backup. If you have saved one, ${runHere('restore --backup FILE')}`;

function lossHeading(noticedAtMs: number): string {
  const day = new Date(noticedAtMs).toLocaleDateString('en-GB', { dateStyle: 'long' });
  return `Recent changes were lost from this computer's database (noticed on ${day}). Its disk may be failing.`;
}

/** For `start`, which can show the backup's path. The first line is the heading. */
export const lossLines = ({ noticedAtMs, backup }: { noticedAtMs: number; backup: string | null }): string[] => [
  lossHeading(noticedAtMs),
  'If you have other computers, they send back the changes that had reached them.',
  CHECK_PRIVACY,
  backup === null
    ? noBackupText()
    : `To add what the last daily backup has, ${runHere(`restore --backup ${printable(quoted(backup))}`)}`,
];

function otherComputersLines({ members }: Pick<StatusJson, 'members'>): string[] {
  const others = members.filter(({ apart }) => apart == null);
  const synced = others.find(({ state, inSync }) => state === 'alive' && inSync);
  if (synced) return [`It is in sync with ${printable(synced.name)} again, so it has the changes that had reached it.`];
  return others.length > 0 ? ['Your other computers will send back the changes that had reached them.'] : [];
}

/** For `status`, which anyone may call, and which therefore has no paths. The first line is the heading. */
export function lossStatusLines({ noticedAtMs, backup }: Problem<'database-loss'>, status: StatusJson): string[] {
  const restore =
    backup === null
      ? noBackupText()
      : `To add what the daily backup ${printable(backup)} has, find its path with \`${commandFor('backup')}\`, and run: ` +
        commandFor('restore --backup PATH');
  return [lossHeading(noticedAtMs), ...otherComputersLines(status), CHECK_PRIVACY, restore];
}
