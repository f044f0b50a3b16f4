// Prepares this browser to open the app while its computer is out of reach.
import { signal } from '@preact/signals';
import { machines, networkTags } from '../../api/machines.ts';
import { isWebKit } from '../../api/platform.ts';
import { hasName, isGuest, profile, session } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';
import { language } from '../../locales/language.ts';
import { offlinePlayer as words } from '../../locales/later-texts.ts';
import { frame } from '../../locales/texts.ts';
import { type Launch, LAUNCH_KEY, PLAYER_KEY, type StoredPlayer } from '../../storage/launch.ts';
import { knownHere, type Owner, owner } from './owner.ts';

export const hasLaunchFailed = signal(false);

export function rememberComputers(): void {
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
export async function installLauncher(): Promise<void> {
  const { serviceWorker } = navigator as Partial<Navigator>;
  const response = await fetch('/', { cache: serviceWorker ? 'no-store' : 'reload', headers: { 'x-launcher': '1' } });
  if (!response.ok || !(await response.clone().text()).includes(PLAYER_KEY))
    throw new Error('this computer has no launcher');
  if (!serviceWorker) return isWebKit() ? cacheAsPage() : undefined;
  await (await caches.open('launcher')).put('/', response);
  await serviceWorker.register('/service-worker.js');
}

export async function installPlayer(who: Owner): Promise<void> {
  const response = await fetch('/offline-player.js');
  if (!response.headers.get('content-type')?.includes('javascript'))
    throw new Error('this computer has no offline player');
  const player: StoredPlayer = {
    script: await response.text(),
    store: who.store.name,
    language,
    mayLike: !isGuest.peek(),
    words,
  };
  if (owner.peek() === who) localStorage.setItem(PLAYER_KEY, JSON.stringify(player));
}

/** The downloads of another network still open: a visit to a friend's house must not hide them. */
export function uninstallPlayer(): void {
  const installed = storedJson<StoredPlayer>(PLAYER_KEY)?.store;
  if (knownHere().some((one) => one.store === installed)) localStorage.removeItem(PLAYER_KEY);
}
