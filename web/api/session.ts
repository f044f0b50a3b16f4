// The listener of this browser, and the rights that come with the login.
import { computed, signal } from '@preact/signals';
import { get, post } from './client.ts';
import { learnMachines, type Machine, pass } from './machines.ts';
import { store, stored } from './stored.ts';

export interface Session {
  /** Whether everybody may listen. A closed network asks for a login. */
  readonly open: boolean;
  /** Whether this browser may manage the machine. */
  readonly owner: boolean;
  readonly user: { readonly name: string; readonly rank: 'guest' | 'member' | 'owner' } | null;
}

/** For a listener who has not said who it is. */
export const NOBODY = 'Guest';

const STORED = 'profile';

/** Undefined until the house has answered. */
export const session = signal<Session | undefined>(undefined);

const chosen = signal(stored(STORED));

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
export const isIn = computed(() => session.value !== undefined && !needsLogin.value);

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

/** Asks who is logged in. */
export async function openSession(): Promise<void> {
  const now = await get<Session>('/api/session');
  // A QR code leads guests to the party, who are none of the house.
  if (now.open && chosen.peek() === null && location.pathname !== '/party') {
    const names = await get<{ readonly name: string }[]>('/api/profiles');
    const [only] = names;
    if (only !== undefined && names.length === 1) beCalled(only.name);
  }
  session.value = now;
}

/** Learns where else the page can go if this machine stops. */
export async function lookAround(): Promise<void> {
  const known = await get<{ readonly machines: readonly Machine[]; readonly pass: string | null }>('/api/machines');
  pass.value = known.pass;
  learnMachines(known.machines);
}

/** Throws Refusal for a wrong name or password. */
export async function logIn(name: string, password: string): Promise<void> {
  session.value = await post<Session>('/api/login', { name, password });
}

export async function logOut(): Promise<void> {
  await post('/api/logout');
  pass.value = null;
  location.assign('/');
}
