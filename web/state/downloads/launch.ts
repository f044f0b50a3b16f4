// Prepares this browser to open the app while its computer is out of reach.
import { computed, effect, signal } from '@preact/signals';
import { isConnected } from '../../api/live.ts';
import { machines, networkTags } from '../../api/machines.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { isWebKit } from '../../api/platform.ts';
import { describeListener, hasName, isGuest, profile, session } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';
import { frame } from '../../locales/texts.ts';
import { APP_END, type Launch, LAUNCH_KEY, PLAYER_KEY, type StoredPlayer } from '../../storage/launch.ts';
import { isPortable } from './ahead.ts';
import { knownHere, type Owner, owner } from './owner.ts';
import './keep-tab.ts';

/** The app is only stored if this much of `localStorage` stays free, which is enough for 2,000 unsent plays. */
const RESERVED_CHARACTERS = 500_000;
const RESERVED_KEY = 'reserved';

export const hasLaunchFailed = signal(false);

export function rememberComputers(): void {
  if (!isConnected.value) return;
  const launch: Launch = {
    networkTags: networkTags.value,
    computers: machines.value.map(({ url }) => url),
    listener: session.value?.open && hasName.value ? profile.value : undefined,
    unreachable: `${frame.noAnswer} ${frame.noAnswerMore}`,
  };
  store(LAUNCH_KEY, JSON.stringify(launch));
}

/** WebKit only opens a cached page that was loaded as a page. A frame can't send a header, so a cookie asks for the launcher. */
function cacheAsPage(): void {
  document.cookie = 'spotify-peer-launcher=1; path=/; max-age=5; samesite=strict';
  const page: HTMLElement = Object.assign(document.createElement('iframe'), {
    src: '/',
    hidden: true,
    onload: () => page.remove(),
  });
  document.head.append(page);
}

/** Plain HTTP has no service workers, so there the launcher only takes the app's place in the HTTP cache. */
async function installLauncher(): Promise<void> {
  const { serviceWorker } = navigator as Partial<Navigator>;
  const response = await fetch('/', { cache: serviceWorker ? 'no-store' : 'reload', headers: { 'x-launcher': '1' } });
  if (!response.ok || !(await response.clone().text()).includes(PLAYER_KEY))
    throw new Error('this computer has no launcher');
  if (!serviceWorker) return isWebKit() ? cacheAsPage() : undefined;
  await (await caches.open('launcher')).put('/', response);
  await serviceWorker.register('/service-worker.js');
}

/** Makes the stored app open for this person, and replaces its script in the same write if there is a newer one. */
function saveFor(who: Owner, newer?: Pick<StoredPlayer, 'script' | 'etag'>): void {
  const app = newer ?? storedJson<StoredPlayer>(PLAYER_KEY);
  if (!app || owner.peek() !== who) return;
  const player: StoredPlayer = { ...app, store: who.store.name, mayLike: !isGuest.value, listener: describeListener() };
  try {
    if (newer) localStorage.setItem(RESERVED_KEY, ' '.repeat(RESERVED_CHARACTERS));
    localStorage.setItem(PLAYER_KEY, JSON.stringify(player));
  } finally {
    localStorage.removeItem(RESERVED_KEY);
  }
}

async function installApp(who: Owner): Promise<void> {
  const etag = storedJson<StoredPlayer>(PLAYER_KEY)?.etag;
  // A copy in the HTTP cache could push the launcher out of it.
  const response = await fetch('/offline-player.js', {
    cache: 'no-store',
    headers: etag ? { 'if-none-match': etag } : {},
  });
  const script = await response.text();
  if (script.trimEnd().endsWith(APP_END)) saveFor(who, { script, etag: response.headers.get('etag') });
  else if (!etag) throw new Error('this computer has no app to store');
}

/** The person whose downloads the stored app should open. */
const launchOwner = signal<Owner | undefined>(undefined);
const listenerText = computed(() => JSON.stringify(describeListener()));

effect(() => {
  const [who] = [launchOwner.value, listenerText.value];
  // The owner follows the session in an effect of its own, which has to run first.
  if (who) Promise.resolve(who).then(saveFor).catch(console.warn);
});

const install = oneAtATime(async () => {
  const who = launchOwner.peek();
  if (!who) return;
  try {
    await installLauncher().finally(() => installApp(who));
    hasLaunchFailed.value = false;
  } catch {
    hasLaunchFailed.value = isConnected.peek();
  }
});

/** Stores, updates or removes the app. Away from home it stays, because it couldn't be fetched again. */
export function prepareLaunch(who: Owner, hasDownloads: boolean): void {
  launchOwner.value = hasDownloads ? who : undefined;
  if (!isConnected.peek()) return;
  if (hasDownloads) {
    void navigator.storage?.persist?.();
    return install();
  }
  uninstallPlayer();
  if (isPortable && !isSecureContext) installLauncher().catch(console.warn);
}

/** The downloads of another network still open: a visit to a friend's house must not hide them. */
export function uninstallPlayer(): void {
  const installed = storedJson<StoredPlayer>(PLAYER_KEY)?.store;
  if (knownHere().some((one) => one.store === installed)) localStorage.removeItem(PLAYER_KEY);
}
