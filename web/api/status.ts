// Status of all machines, for the parts of the page that show them.
import { computed, effect, signal } from '@preact/signals';
import type { StatusJson } from '../../lib/api/status.ts';
import { api } from './client.ts';
import { withShownNames } from './computer-names.ts';
import { changes } from './live.ts';
import { sleepingComputers, standIn } from './machines.ts';
import { oneAtATime } from './one-at-a-time.ts';
import { hasAccess, joiningHooks, refreshMachines, openSession, session } from './session.ts';

/** Its computers have the names that the app shows, which may differ from their real ones. */
export const status = signal<StatusJson | undefined>(undefined);

export interface Computer {
  readonly id: string;
  readonly name: string;
  readonly isOnline: boolean;
  /** Whether this page came from it. */
  readonly isLocal: boolean;
}

/** All computers of the network, in a stable order. Members that are `apart` belong to a separate network. */
export const computers = computed<readonly Computer[]>(() => {
  if (status.value === undefined) return [];
  const { peer, members, offline = [] } = status.value;
  const others = members
    .filter(({ state, apart }) => state !== 'left' && apart == null)
    .map(({ id, name, state }) => ({ id, name, isOnline: state !== 'dead', isLocal: false }));
  for (const { id, name } of offline)
    if (!others.some((other) => other.id === id)) others.push({ id, name, isOnline: false, isLocal: false });
  return [{ id: peer.id, name: peer.name, isOnline: true, isLocal: true }, ...others].sort((a, b) =>
    a.id < b.id ? -1 : 1,
  );
});

export const houseDisks = computed(() => status.value?.copies?.protection?.backupDisks ?? []);

/** The name of the computer that serves this page. */
export const computerName = (): string => status.value?.peer.name ?? location.hostname;

/** Name of a computer by its id. */
export const nameOf = (id: string): string | undefined => computers.value.find((computer) => computer.id === id)?.name;

/** When the status was received. The ages in it are relative to this. */
export let statusAt = 0;

/** Whether the status describes a stand-in, because the page's own computer can't check this person's login yet. */
export const isStatusOfStandIn = computed(
  () => standIn.value !== undefined && !session.value?.open && !session.value?.machine,
);

export const refreshStatus = oneAtATime(async () => {
  let now = await api('GET /api/status');
  if (standIn.peek() && !isStatusOfStandIn.peek()) now = await (await joiningHooks.load()).completeStatus(now);
  statusAt = Date.now();
  status.value = withShownNames(now);
});
const askMachines = oneAtATime(refreshMachines);

effect(() => {
  for (const kind of ['members', 'network', 'scan', 'catalog', 'cache', 'libraryNames'] as const)
    void changes[kind].value;
  if (hasAccess.value) refreshStatus();
});

effect(() => {
  // After a failover, the page doesn't check on its own computer while that is offline, since a request could wake it.
  // But the network's shared host name passes to a computer that is awake, and a logged-out page gets no events about
  // a computer's return, so those pages keep checking.
  const mustKeepChecking = status.value?.gatewayName === location.hostname || !hasAccess.value;
  const offline = computers.value.filter(({ isOnline }) => !isOnline).map(({ id }) => id);
  sleepingComputers.value = mustKeepChecking ? [] : offline;
});

/** Reloads the session, which shows the login page if the network was made private. */
effect(() => {
  if (changes.network.value > 0) openSession().catch(console.warn);
});

effect(() => {
  void changes.members.value;
  if (hasAccess.value) askMachines();
});
