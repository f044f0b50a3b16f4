// The listener of this browser, and the rights that come with the login.
import { batch, computed, effect, signal } from '@preact/signals';
import { currentNameIn, findProfile, permanentNameIn } from '../../lib/user-data/profile-names.ts';
import type { Output } from '../../lib/api/request.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import type { ProfileJson } from '../../lib/api/users.ts';
import { comparable, folded } from '../../lib/typed-names.ts';
import { chosenLibrary } from './chosen-library.ts';
import { api, ApiError } from './client.ts';
import { until } from './connection.ts';
import { claimGuestActivity, NOBODY } from './guest-activity.ts';
import { learnMachines, accessToken, networkTags, standIn } from './machines.ts';
import { updateRecentNames } from './recent-names.ts';
import { forgetPersonal, store, stored, storedJson } from './stored.ts';
import { setCommand } from '../../lib/system/command.ts';
import type { Listener } from '../storage/launch.ts';
import { offline } from './offline.ts';

export { NOBODY };

type Session = Output<'GET /api/session'>;

const STORED = 'profile';

/** Undefined until a computer has responded. */
export const session = signal<Session | undefined>(undefined);

/** The name that was entered in this browser, which identifies the listener on an open network. */
const chosen = signal(stored(STORED));
// A name that is chosen in one tab applies to all of them.
addEventListener('storage', ({ key, newValue }) => key === STORED && (chosen.value = newValue));

/** Whether this browser had no name when the page opened. */
export const isNewBrowser = chosen.peek() === null;

/** Everyone in this network. Empty until the list has loaded. */
export const profiles = signal<readonly ProfileJson[]>([]);

/** The listener's name that a rename doesn't change. Store settings under this one. */
export const permanentName = computed(() =>
  permanentNameIn(profiles.value, session.value?.user?.name ?? chosen.value ?? NOBODY),
);

/** The listener's current name. */
export const profile = computed(() => currentNameIn(profiles.value, permanentName.value));

/** The name under which the browser stores the listener's chosen library. */
export const libraryKey = (): string => `library of ${permanentName.value}`;
effect(() => void (chosenLibrary.value = storedJson(libraryKey())));

/** The id of the person who has or had this name. */
export const profileIdOf = (name: string): string => findProfile(profiles.value, name)?.id ?? comparable(folded(name));

/** Whether this person has a name yet. */
export const hasName = computed(() => session.value?.user != null || chosen.value !== null);

export const isGuest = computed(() => session.value?.user?.rank === 'guest');

/** Whether this browser has to log in before it sees any music. */
export const needsLogin = computed(() => {
  const { open = true, owner, user, needsPerson = false } = session.value ?? {};
  return needsPerson || (!open && !owner && user === null);
});

/** Whether the page shows a login or a closed computer instead of the app. */
export const isShutOut = computed(() => needsLogin.value || session.value?.closed !== undefined);

/** Whether this browser may use the library. */
export const hasAccess = computed(() => session.value !== undefined && !session.value.refused && !needsLogin.value);

/** Resolves once this browser may use the library. */
export const waitForAccess = (): Promise<void> => until(hasAccess);

/** Takes a name, on an open network. The first name also gets what this browser saved as Guest. */
export function setProfile(name: string): void {
  if (chosen.peek() === null) claimGuestActivity(name);
  remember(name);
}

function remember(name: string): void {
  const permanent = permanentNameIn(profiles.peek(), name);
  store(STORED, permanent);
  chosen.value = permanent;
}

export function setProfiles(all: readonly ProfileJson[]): void {
  profiles.value = all;
  updateRecentNames((recent) => currentNameIn(all, recent));
  const name = chosen.peek();
  if (name !== null && permanentNameIn(all, name) !== name) remember(name);
}

const INDEXING_POLL_MS = 500;

/** The progress of a rebuild of the library, which the app waits for before it opens. */
export const indexingPercent = signal<number | null>(null);

/** The progress of a new computer's first fetch of the house's data. */
export const joining = signal<Session['joining']>(undefined);

/** Set by main.tsx, because only a new computer's page needs these functions. */
export const joiningHooks = {} as {
  load(): Promise<{
    completeSession(own: Session): Promise<[session: Session, standIn?: string]>;
    completeStatus(theirs: StatusJson): Promise<StatusJson>;
  }>;
};

/** Counts this page's logins, which outdate a session that was asked for before them. */
let logins = 0;

/** Asks who is logged in. */
export async function openSession(): Promise<void> {
  const loginsBefore = logins;
  let now = await api('GET /api/session');
  // Requests for the library would wait meanwhile, and use up the browser's connections.
  while (now.indexingPercent !== undefined && !now.joining) {
    indexingPercent.value = now.indexingPercent;
    await new Promise((resolve) => setTimeout(resolve, INDEXING_POLL_MS));
    now = await api('GET /api/session');
  }

  let other: string | undefined;
  if (now.joining || joining.peek()) [now, other] = await (await joiningHooks.load()).completeSession(now);
  if (logins !== loginsBefore) return openSession();

  indexingPercent.value = null;
  if (now.command !== undefined) setCommand(now.command);
  if (now.networkTags) networkTags.value = now.networkTags;
  batch(() => {
    standIn.value = other;
    joining.value = now.joining;
    session.value = now;
  });
}

/**
 * Describes the listener for the stored app, the copy in the browser's storage that opens without a computer. Fields
 * are copied by name, because a new session contains its token.
 */
export function describeListener(): Listener {
  const { open = false, user = null } = session.value ?? {};
  const own = findProfile(profiles.value, permanentName.value);
  return {
    session: { open, owner: false, user, networkTags: networkTags.value },
    name: hasName.value ? permanentName.value : null,
    profiles: own ? [own] : [],
  };
}

/** Continues as a remembered listener until a computer says who is logged in. */
export function resumeSession(listener: Listener): void {
  if (listener.session.open) chosen.value = listener.name;
  profiles.value = listener.profiles;
  session.value = listener.session;
}

/** Fetches the computers that the page can fail over to. */
export async function refreshMachines(): Promise<void> {
  const known = await api('GET /api/machines');
  accessToken.value = known.pass;
  learnMachines(known.machines);
}

/** Throws ApiError for a wrong name or password. */
export async function logIn(name: string, password: string): Promise<void> {
  const ask = () => api('POST /api/login', { body: { name, password } });
  const login = await ask().catch(async (error: unknown) => {
    // The computer has begun its first fetch since this page loaded, and another one may stand in for it.
    if (!(error instanceof ApiError && error.reason === 'joining')) throw error;
    await openSession();
    return ask();
  });
  logins += 1;

  if (standIn.peek() === undefined) session.value = login;
  else {
    accessToken.value = login.pass;
    await openSession();
  }
}

export async function logOut(): Promise<void> {
  const logout = api('POST /api/logout');
  await (offline.forgetAfter?.(logout) ?? logout);
  forgetPersonal();
  accessToken.value = null;
  location.assign('/');
}
