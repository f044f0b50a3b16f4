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

let askedAt = -Infinity;

const refresh = oneAtATime(async () => {
  if (!isWanted.peek()) return;
  askedAt = performance.now();
  const now = await api('GET /api/house').catch((): HouseJson => []);
  // An unchanged answer must not redraw the page.
  if (JSON.stringify(now) !== JSON.stringify(activity.peek())) activity.value = now;
});

isWanted.subscribe(refresh);

effect(() => {
  const counts = (['playing', 'members', 'privacy', 'profiles'] as const).map((topic) => changes[topic].value);
  if (!counts.some(Boolean)) return undefined;
  const timer = setTimeout(refresh, AFTER_CHANGE_MS);
  return () => clearTimeout(timer);
});

/** Polls while a page shows transfers or what music apps are playing, because no event announces those. */
export function useActivityPolling(everyMs: number): void {
  useEffect(() => {
    if (performance.now() - askedAt > everyMs) refresh();
    return pollWhileVisible(refresh, everyMs);
  }, [everyMs]);
}
