// Prepares this browser to open the app while its computer is out of reach. That takes two things: the stored app,
// which is the whole app as one script in `localStorage`, and the launcher, a small cached page that runs it if no
// computer answers (web/offline/launcher.ts).
import { computed, effect, signal } from '@preact/signals';
import { SECOND_ADDRESS } from '../../../lib/second-address.ts';
import { isConnected } from '../../api/connection.ts';
import { isAtOwnAddress, machines, networkTags, ownAddressState } from '../../api/machines.ts';
import { canOpenOffline } from '../../api/offline.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { isWebKit } from '../../components/platform.ts';
import { describeListener, hasName, isGuest, profile, session } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';
import { frame } from '../../locales/texts.ts';
import { type AppScript, fetchApp, replaceApp } from '../../storage/app-script.ts';
import { type Launch, LAUNCH_KEY, PLAYER_KEY, type StoredPlayer } from '../../storage/launch.ts';
import { isPortable } from './ahead.ts';
import { knownHere, type Owner, owner } from './owner.ts';
import './pull-to-refresh.ts';

/** A cached launcher expires after a year, so it is fetched again at this age. */
const LAUNCHER_RENEWAL_MS = 90 * 24 * 60 * 60_000;
const NO_LAUNCHER = 'this computer has no launcher';

let hasInstallFailed = false;

/** Stores what the launcher needs to look for the house's other computers. */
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
function cacheAsPage(address: string): void {
  document.cookie = 'spotify-peer-launcher=1; path=/; max-age=5; samesite=strict';
  const page: HTMLElement = Object.assign(document.createElement('iframe'), {
    src: address,
    hidden: true,
    onload: () => page.remove(),
  });
  document.head.append(page);
}

const fetchLauncher = (address: string, cache: RequestCache): Promise<Response> =>
  fetch(address, { cache, headers: { 'x-launcher': '1' } });

const isLauncher = async (response: Response): Promise<boolean> =>
  response.ok && (await response.clone().text()).includes(PLAYER_KEY);

/** Only refetches an old launcher, because a reload drops the cached copy first, and the link may fail in between.
 *  @returns false if the computer has no launcher at this address */
async function cacheLauncher(address: string): Promise<boolean> {
  const cached = await fetchLauncher(address, 'force-cache');
  const ageMs = Date.now() - Date.parse(cached.headers.get('date') ?? '');
  const isFresh = ageMs < LAUNCHER_RENEWAL_MS && (await isLauncher(cached));
  const isCached = isFresh || (await isLauncher(await fetchLauncher(address, 'reload')));
  if (isCached && isWebKit()) cacheAsPage(address);
  return isCached;
}

/** Plain HTTP has no service workers, so there the launcher only takes the app's place in the HTTP cache. */
async function installInHttpCache(): Promise<void> {
  // The downloads also open without the launcher at the second address.
  const [isCached] = await Promise.all([cacheLauncher('/'), cacheLauncher(SECOND_ADDRESS)]);
  if (!isCached) throw new Error(NO_LAUNCHER);
}

async function installLauncher(): Promise<void> {
  const { serviceWorker } = navigator as Partial<Navigator>;
  if (!serviceWorker) return installInHttpCache();

  const response = await fetchLauncher('/', 'no-store');
  if (!(await isLauncher(response))) throw new Error(NO_LAUNCHER);
  await (await caches.open('launcher')).put('/', response);
  // The launcher's security policy forbids registering a worker, but a page that it opened already has one.
  if (!serviceWorker.controller) await serviceWorker.register('/service-worker.js');
}

const playerFor = (who: Owner, app: AppScript): StoredPlayer => ({
  ...app,
  store: who.store.name,
  mayLike: !isGuest.peek(),
  listener: describeListener(),
});

/** Makes the app that is already stored open for this person. @returns what is stored now */
function saveFor(who: Owner): StoredPlayer | undefined {
  const app = storedJson<StoredPlayer>(PLAYER_KEY);
  if (!app || owner.peek() !== who) return app;
  // Writing the whole script again would delay every start.
  const isCurrent = app.store === who.store.name && JSON.stringify(app.listener) === listenerText.peek();
  if (isCurrent) return app;
  const player = playerFor(who, app);
  localStorage.setItem(PLAYER_KEY, JSON.stringify(player));
  return player;
}

async function installApp(who: Owner): Promise<void> {
  const app = await fetchApp(storedJson<StoredPlayer>(PLAYER_KEY)?.etag);
  if (app && owner.peek() === who && launchOwner.peek() === who) replaceApp(playerFor(who, app));
}

/** The person whose downloads the stored app should open. */
const launchOwner = signal<Owner | undefined>(undefined);
const listenerText = computed(() => JSON.stringify(describeListener()));

/** @param app the stored app, if the caller has just read it. Reading it takes a noticeable part of a start. */
function checkInstalled(app: StoredPlayer | void = storedJson<StoredPlayer>(PLAYER_KEY)): void {
  const who = launchOwner.peek();
  canOpenOffline.value = who !== undefined && !hasInstallFailed && app?.store === who.store.name;
}

effect(() => {
  const who = launchOwner.value;
  // Reading the listener makes this effect run again when it changes.
  void listenerText.value;
  // The owner follows the session in an effect of its own, which has to run first.
  if (who) void Promise.resolve(who).then(saveFor).catch(console.warn).then(checkInstalled);
  else canOpenOffline.value = false;
});

/** After a failover, this page's own address may belong to a stranger, whose app must not be stored. */
const mayInstall = computed(() => isAtOwnAddress.value || ownAddressState.value === 'online');

const install = oneAtATime(async () => {
  const who = launchOwner.peek();
  if (!who || !mayInstall.peek()) return;
  try {
    await installLauncher().finally(() => installApp(who));
    hasInstallFailed = false;
  } catch {
    hasInstallFailed ||= isConnected.peek();
  }
  checkInstalled();
});
mayInstall.subscribe(install);

/** Stores, updates or removes the app. Away from home it stays, because it couldn't be fetched again. */
export function prepareLaunch(who: Owner, isNeeded: boolean): void {
  launchOwner.value = isNeeded ? who : undefined;
  if (!isConnected.peek()) return;
  if (isNeeded) {
    void navigator.storage?.persist?.();
    return install();
  }
  uninstallPlayer();
  if (isPortable && !isSecureContext) installLauncher().catch(console.warn);
}

/** Removes the stored app, unless it opens another network's downloads: a visit to a friend must not hide those. */
export function uninstallPlayer(): void {
  const installed = storedJson<StoredPlayer>(PLAYER_KEY)?.store;
  if (knownHere().some((one) => one.store === installed)) localStorage.removeItem(PLAYER_KEY);
}
