// Remembers the computer whose music this browser shows.
import { computed, effect, signal } from '@preact/signals';
import type { ComputerJson } from '../../../lib/api/machines.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { api } from '../../api/client.ts';
import { changes } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess } from '../../api/session.ts';
import { store, stored } from '../../api/stored.ts';

const STORED = 'library-computer';
const choice = signal(stored(STORED) ?? '');
const computers = signal<readonly ComputerJson[] | undefined>(undefined);

/** The computers to offer. */
export const musicComputers = computed(() =>
  (computers.value ?? [])
    .filter(({ files, forgotten }) => files > 0 && !forgotten)
    .sort((a, b) => a.name.localeCompare(b.name)),
);

export const chosenComputer = computed(() => {
  const id = computers.value?.find((computer) => computer.id === choice.value)?.replacedBy ?? choice.value;
  const isOffered = musicComputers.value.length > 1 && musicComputers.value.some((computer) => computer.id === id);
  // The choice also applies while the computers load, so that other music doesn't flash up.
  return id !== '' && (isOffered || !computers.value) ? (id as PeerId) : undefined;
});

export function chooseComputer(id: string): void {
  choice.value = id;
  store(STORED, id);
}

const refresh = oneAtATime(async () => (computers.value = await api('GET /api/computers')));
effect(() => {
  void [changes.members.value, changes.catalog.value];
  if (hasAccess.value) refresh();
});
