// The playlists, albums, artists, mixes and stations that a person has started. Only paths are stored, so the current
// names and privacy always apply. The keys are below `session`, so they stay out of the log.
//
// `session/<profile>/started/<path of the page>`: the path has a varying number of parts.
import * as codec from '../../../lib/records/codecs.ts';
import { defineValue } from '../../../lib/records/values.ts';
import type { Change } from '../../replication/transaction.ts';
import { type Profile, profilePart } from '../base/profile.ts';

export const START = defineValue({
  /** Wall time. */
  atMs: codec.count,
  /** When the history was last cleared. The next clearing hides the start, whatever the clocks say. */
  clearedAt: codec.count,
});

export type Start = codec.Decoded<typeof START>;

/** The pages of the web app whose starts are stored. */
const REMEMBERED = /^\/(liked|(playlists|albums|artists|mixes|stations)\/[a-z0-9-]{1,64})(?=\?|$)/;

export const startedPathOf = (key: string): string | undefined => /^session\/[^/]+\/started(\/.+)/.exec(key)?.[1];

/** @returns nothing for a page that isn't remembered, such as a search */
export function startChanges(profile: Profile, href: string, { atMs, clearedAt }: Start): Change[] {
  const path = REMEMBERED.exec(href.replace('/stations?id=', '/stations/'))?.[0];
  return path
    ? [
        {
          key: `session/${profilePart(profile)}/started${path}`,
          value: START.encode({ atMs: Math.round(atMs), clearedAt }),
        },
      ]
    : [];
}
