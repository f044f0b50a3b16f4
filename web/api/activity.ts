// Who is listening, and what is being transferred between computers.
import { computed, effect, signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { HouseJson } from '../../lib/api/house.ts';
import { api } from './client.ts';
import { changes } from './live.ts';
import { oneAtATime } from './one-at-a-time.ts';
import { hasAccess } from './session.ts';
import { isVisible, pollWhileVisible } from './visibility.ts';

/** A computer reuses its answer for almost a second, so an earlier request could miss the change. */
const AFTER_CHANGE_MS = 1_000;

export const activity = signal<HouseJson>([]);

const isWanted = computed(() => isVisible.value && hasAccess.value);

const refresh = oneAtATime(async () => {
  if (!isWanted.peek()) return;
  const now = await api('GET /api/house').catch((): HouseJson => []);
  // An unchanged answer must not redraw the page.
  if (JSON.stringify(now) !== JSON.stringify(activity.peek())) activity.value = now;
});

isWanted.subscribe(refresh);

effect(() => {
  for (const topic of ['playing', 'members', 'privacy', 'profiles'] as const) void changes[topic].value;
  const timer = setTimeout(refresh, AFTER_CHANGE_MS);
  return () => clearTimeout(timer);
});

/** Polls while a page shows transfers or what music apps are playing, because no event announces those. */
export function useActivityPolling(everyMs: number): void {
  useEffect(() => {
    refresh();
    return pollWhileVisible(refresh, everyMs);
  }, [everyMs]);
}
