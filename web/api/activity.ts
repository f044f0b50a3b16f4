// Polls who is listening and what is being transferred between computers, once a second while the page is visible.
import { effect, signal } from '@preact/signals';
import type { HouseJson } from '../../lib/api/house.ts';
import { api } from './client.ts';
import { hasAccess } from './session.ts';

const EVERY_MS = 1_000;

export const activity = signal<HouseJson>([]);

let timer: ReturnType<typeof setTimeout> | undefined;

async function look(): Promise<void> {
  clearTimeout(timer);
  if (document.hidden || !hasAccess.peek()) return;
  const now = await api('GET /api/house').catch((): HouseJson => []);
  // Most seconds nothing happens, and nothing has to be drawn.
  if (JSON.stringify(now) !== JSON.stringify(activity.peek())) activity.value = now;
  clearTimeout(timer);
  timer = setTimeout(() => void look(), EVERY_MS);
}

document.addEventListener('visibilitychange', () => void look());
effect(() => {
  if (hasAccess.value) void look();
});
