// Loads all of the current person's liked songs, and reloads them when they change.
import { effect, useSignal, useSignalEffect } from '@preact/signals';
import type { SongJson } from '../../../lib/api/songs.ts';
import { api } from '../../api/client.ts';
import { changes, reconnections } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { ownerChanges } from '../../api/offline.ts';
import { profile } from '../../api/session.ts';
import type { QueryResult } from '../../api/use-query.ts';

/** The most that one response holds. */
const PAGE = 1_000;

interface LikedSongs {
  /** Most recently liked first. */
  readonly songs: readonly SongJson[];
  /** Number of liked songs that are no longer in the library. */
  readonly missing: number;
}

/** Shown at once when someone returns to the page, so that it keeps its scroll position. */
let latest: { readonly name: string; readonly value: LikedSongs } | undefined;
ownerChanges.subscribe(() => (latest = undefined));

async function load(name: string): Promise<LikedSongs> {
  // A like that arrives between two pages repeats a song, so they are collected by id.
  const byId = new Map<string, SongJson | null>();
  for (let offset = 0, total = 1; offset < total; offset += PAGE) {
    const page = await api('GET /api/stars', { query: { profile: name, limit: PAGE, offset } });
    for (const { songId, song } of page.stars) byId.set(songId, song);
    total = page.total;
  }
  const songs = [...byId.values()].flatMap((song) => song ?? []);
  return { songs, missing: byId.size - songs.length };
}

export function useLikedSongs(): QueryResult<LikedSongs> {
  const known = (): QueryResult<LikedSongs> => (latest?.name === profile.peek() ? { value: latest.value } : {});
  const answer = useSignal(known());
  useSignalEffect(() => {
    const name = profile.value;
    void ownerChanges.value;
    let isWanted = true;
    answer.value = known();
    const reload = oneAtATime(async () => {
      try {
        const value = await load(name);
        if (!isWanted) return;
        latest = { name, value };
        answer.value = { value };
      } catch (error) {
        if (isWanted) answer.value = { ...answer.peek(), error: error as Error };
      }
    });
    const stop = effect(() => {
      void [reconnections.value, changes.ownStars.value, changes.catalog.value, changes.members.value];
      reload();
    });
    return () => {
      isWanted = false;
      stop();
    };
  });
  return answer.value;
}
