// The playlists, albums, artists, mixes and stations that a person has started. Only paths are stored, so the current
// names and privacy always apply. The keys are below `session`, where release 0.3 keeps them out of its log.
//
// `session/<profile>/started/<path of the page>` -> [wall ms, wall ms at which the history was last cleared, …]
import { checker } from '../../../lib/check.ts';
import { decodeTuple, encode } from '../../../lib/codec.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Change } from '../../replication/transaction.ts';
import { type Profile, profilePart } from '../base/profile.ts';

export interface Start {
  readonly atMs: WallClock;
  /** The next clearing hides the start, whatever the clocks say. */
  readonly clearedAt: WallClock;
}

const REMEMBERED = /^\/(liked|(playlists|albums|artists|mixes|stations)\/[a-z0-9-]{1,64})(?=\?|$)/;
const check = checker('BAD_OPERATION');

export const startedPathOf = (key: string): string | undefined => /^session\/[^/]+\/started(\/.+)/.exec(key)?.[1];

/** @returns nothing for a page that isn't remembered, such as a search */
export function startChanges(profile: Profile, href: string, { atMs, clearedAt }: Start): Change[] {
  const path = REMEMBERED.exec(href.replace('/stations?id=', '/stations/'))?.[0];
  return path
    ? [{ key: `session/${profilePart(profile)}/started${path}`, value: encode([Math.round(atMs), clearedAt]) }]
    : [];
}

export function decodeStart(value: Value): Start {
  const [atMs, clearedAt] = decodeTuple(value, 2);
  return { atMs: check.count(atMs), clearedAt: check.count(clearedAt) };
}
