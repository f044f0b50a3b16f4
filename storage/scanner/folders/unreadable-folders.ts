// The folders that can't be read, as people are told of them. What happens to their songs is decided by
// `KnownFolders.missing` instead.
import { dirname } from 'node:path';
import { type Message, runHere, say } from '../../../lib/advice.ts';
import type { UnreadableCause } from '../../../lib/api/computer.ts';
import { UNREADABLE_FOLDERS_SHOWN_MAX } from '../../../lib/limits.ts';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import { BLOCKED_BY_MACOS, isUnresponsive, MEDIA_BLOCKED_BY_MACOS, type Problem, reasonOf } from './folder.ts';
import { isWithin } from './is-below.ts';

export const PERMISSION_DENIED = reasonOf({ code: 'EACCES' });

const CAUSES = new Map<string, UnreadableCause>([
  [PERMISSION_DENIED, 'permission'],
  [BLOCKED_BY_MACOS, 'macos-files'],
  [MEDIA_BLOCKED_BY_MACOS, 'macos-media'],
  [reasonOf({ code: 'EIO' }), 'disk-error'],
]);

export const causeOf = (reason: string): UnreadableCause =>
  isUnresponsive(reason) ? 'not-responding' : (CAUSES.get(reason) ?? 'unavailable');

/** Sorts folders by path, without those that are inside another one. @param reasons by path */
export function outermostOf(reasons: ReadonlyMap<string, string>): Problem[] {
  const paths = new Set(reasons.keys());
  return [...reasons]
    .filter(([path]) => path === dirname(path) || !isWithin(dirname(path), paths))
    .map(([path, reason]) => ({ path, reason }))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** The warnings for folders that have become unreadable, or are now unreadable for another reason. */
export function warningsFor(folders: readonly Problem[], before: readonly Problem[]): Message[] {
  const reported = new Map(before.map(({ path, reason }) => [path, reason]));
  const added = folders.filter(({ path, reason }) => reported.get(path) !== reason);
  const lines = added
    .slice(0, UNREADABLE_FOLDERS_SHOWN_MAX)
    .map(({ path, reason }) => `the music folder ${displayPath(path)} ${reason} (checking again until it is back)`);
  const more = added.length - lines.length;
  if (more === 0) return lines;
  const rest = more === 1 ? '1 more folder' : `${more.toLocaleString('en')} more folders`;
  return [...lines, say`${rest} can't be read; for details, ${runHere('status --files')}`];
}
