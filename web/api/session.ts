// The listener of this browser, and the rights that come with the login.
import { computed, signal } from '@preact/signals';
import type { Output } from '../../lib/api/request.ts';
import { api } from './client.ts';
import { learnMachines, pass } from './machines.ts';
import { store, stored } from './stored.ts';
import { setCommand } from '../../lib/command.ts';

/** For a listener who has not said who it is. */
export const NOBODY = 'Guest';

const STORED = 'profile';

/** Undefined until the house has answered. */
export const session = signal<Output<'GET /api/session'> | undefined>(undefined);

const chosen = signal(stored(STORED));

/** Whether this browser had no name when the page opened. */
export const isNewBrowser = chosen.peek() === null;

/** Name under which this page stars, plays and makes playlists. */
export const profile = computed(() => session.value?.user?.name ?? chosen.value ?? NOBODY);

/** Whether this person has a name yet. */
export const hasName = computed(() => session.value?.user != null || chosen.value !== null);

export const isGuest = computed(() => session.value?.user?.rank === 'guest');

/** Whether this browser has to log in before it sees any music. */
export const needsLogin = computed(
  () => session.value !== undefined && !session.value.open && !session.value.owner && session.value.user === null,
);

/** Whether this browser may hear music. */
export const isIn = computed(() => session.value !== undefined && !session.value.refused && !needsLogin.value);

/** Waits until this browser may hear music. */
export async function entered(): Promise<void> {
  let stop = (): void => undefined;
  await new Promise<void>((resolve) => (stop = isIn.subscribe((may) => may && resolve())));
  stop();
}

/** Takes a name, on an open network. */
export function beCalled(name: string): void {
  store(STORED, name);
  chosen.value = name;
}

const INDEXING_POLL_MS = 500;

/** The progress of a rebuild of the library, which the app waits for before it opens. */
export const indexingPercent = signal<number | null>(null);

/** Asks who is logged in. */
export async function openSession(): Promise<void> {
  let now = await api('GET /api/session');
  // Requests for the library would wait meanwhile, and use up the browser's connections.
  while (now.indexingPercent !== undefined) {
    indexingPercent.value = now.indexingPercent;
    await new Promise((resolve) => setTimeout(resolve, INDEXING_POLL_MS));
    now = await api('GET /api/session');
  }
  indexingPercent.value = null;
  if (now.command !== undefined) setCommand(now.command);
  // A QR code leads guests to the party, who are none of the house.
  if (now.open && !now.refused && chosen.peek() === null && location.pathname !== '/party') {
    const names = await api('GET /api/profiles');
    const [only] = names;
    if (only !== undefined && names.length === 1) beCalled(only.name);
  }
  session.value = now;
}

/** Learns where else the page can go if this machine stops. */
export async function lookAround(): Promise<void> {
  const known = await api('GET /api/machines');
  pass.value = known.pass;
  learnMachines(known.machines);
}

/** Throws Refusal for a wrong name or password. */
export async function logIn(name: string, password: string): Promise<void> {
  session.value = await api('POST /api/login', { body: { name, password } });
}

export async function logOut(): Promise<void> {
  await api('POST /api/logout');
  pass.value = null;
  location.assign('/');
}
