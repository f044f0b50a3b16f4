// The results of putting songs back or undoing an upload, and the errors that can prevent either.
import { OBSTACLES, type ObstacleReason, type TrashOutcomeJson } from '../../lib/api/trash-outcome.ts';
import { checker } from '../../lib/check.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { type PeerId, shortId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import { isDiskFault } from '../../storage/gate/presence.ts';
import type { Members } from '../members/members.ts';

export type Outcome = TrashOutcomeJson;

/** The timeout is long because a computer only responds after writing the files. Dead connections fail sooner. */
export const OUTCOME_TIMEOUT_MS: Millis = 24 * 3_600_000;

const NAME_CHARACTERS_MAX = 1_024;
const REASONS: Readonly<Record<string, ObstacleReason>> = {
  BUSY: 'busy',
  CLOSED: 'offline',
  CONNECTION_LOST: 'offline',
  CONNECTION_REFUSED: 'offline',
  EACCES: 'read-only',
  EDQUOT: 'disk-full',
  ENOENT: 'folder-missing',
  ENOSPC: 'disk-full',
  ENOTDIR: 'folder-missing',
  EPERM: 'read-only',
  EROFS: 'read-only',
  INBOX_OFFLINE: 'offline',
  TIMED_OUT: 'offline',
};

/** An error that stops the work for a reason which the outcome reports, such as a computer that is offline. */
export class Obstacle extends Error {
  readonly reason: ObstacleReason;
  /** The computer that caused the obstacle, unless it is the one doing the work. */
  readonly computer: string | undefined;

  constructor(reason: ObstacleReason, computer?: string) {
    super(reason);
    this.reason = reason;
    this.computer = computer;
  }
}

export const done = (songs: number, skipped: number): Outcome => ({ state: 'done', songs, skipped, obstacle: null });

export const stopped = (reason: ObstacleReason, computer: string): Outcome => ({
  ...done(0, 0),
  state: 'stopped',
  obstacle: { reason, computer },
});

/** Turns the failure of a disk or a connection into an outcome. @throws any other error */
export function stoppedBy(error: unknown, computer: string): Outcome {
  if (error instanceof Obstacle) return stopped(error.reason, error.computer ?? computer);
  const reason = REASONS[codeOf(error) ?? ''] ?? (isDiskFault(error) ? 'folder-missing' : undefined);
  if (reason === undefined && (error instanceof PeerError || codeOf(error) === undefined)) throw error;
  return stopped(reason ?? 'failed', computer);
}

export const sumOf = (first: Outcome, next: Outcome): Outcome => ({
  ...next,
  songs: first.songs + next.songs,
  skipped: first.skipped + next.skipped,
});

export const shownName = (members: Pick<Members, 'nameOf'>, peer: PeerId): string =>
  members.nameOf(peer) || shortId(peer);

const check = checker('BAD_MESSAGE');

export const encodeOutcome = ({ songs, skipped, obstacle }: Outcome): unknown[] => [
  songs,
  skipped,
  obstacle?.reason ?? null,
  obstacle?.computer ?? '',
];

export function parseOutcome(value: unknown): Outcome {
  const [songs, skipped, reason, computer] = check.list(value, 4);
  const counts = done(check.count(songs), check.count(skipped));
  if (reason === null) return counts;
  const known = OBSTACLES.find((each) => each === reason) ?? 'failed';
  return sumOf(counts, stopped(known, check.text(computer, NAME_CHARACTERS_MAX)));
}
