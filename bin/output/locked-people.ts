// Tells owners about people who are locked out because their invitation was used twice.
import type { ProfileJson } from '../../lib/api/users.ts';
import { runHere } from './advice.ts';
import { printable } from './text.ts';

export const lockedOutText = (name: string): string =>
  `Warning: ${printable(name)} is locked out, because their invitation was used twice. Their data was kept, but ` +
  `someone else may have seen or changed it. To invite them again, ${runHere('user invite NAME --as OWNER')}`;

export function warnOfLockedPeople(profiles: readonly ProfileJson[]): void {
  for (const { name } of profiles.filter(({ locked }) => locked)) process.stderr.write(`${lockedOutText(name)}\n`);
}
