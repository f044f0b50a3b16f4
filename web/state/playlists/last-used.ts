// The playlist to which this browser added songs last. Dialogs and menus offer it first.
import { computed, signal } from '@preact/signals';
import { session } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';

const STORED = 'playlist';

interface Known {
  readonly id: string;
  readonly name: string;
  /** The account that used it. The next person at this browser must not see the name of a private playlist. */
  readonly account?: string | undefined;
}

const latest = signal(storedJson<Known>(STORED) ?? null);

export const lastUsed = computed(() => (latest.value?.account === session.value?.user?.name ? latest.value : null));

export function setLastUsed(playlist: Known | null): void {
  latest.value = playlist && { id: playlist.id, name: playlist.name, account: session.value?.user?.name };
  store(STORED, JSON.stringify(latest.value));
}
