// The entry of the stored app: the whole app in one script, which the launcher runs from the browser's storage.
import { loadFirstTexts, loadLaterTexts } from './locales/language.ts';
import { normalizeAddress } from './storage/address.ts';
import type { OpenPlayer, StoredPlayer } from './storage/launch.ts';

/** The app's style sheets, which vite.config.ts fills in. */
declare const APP_STYLE: string;

/** The launcher's policy only allows styles from `blob:` addresses. */
function loadStyle(): Promise<unknown> {
  const href = URL.createObjectURL(new Blob([APP_STYLE], { type: 'text/css' }));
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href });
  document.head.append(link);
  return new Promise((resolve) => (link.onload = link.onerror = resolve));
}

/** The order matters: modules read their texts on import, and the first page reads the downloads. */
async function start(stored: StoredPlayer): Promise<ReturnType<OpenPlayer>> {
  normalizeAddress();
  await Promise.all([loadStyle(), loadFirstTexts(), loadLaterTexts()]);
  (await import('./offline/start-away.ts')).startAway(stored);
  // The first page is drawn only once, with its downloads. Their audio is read in the background meanwhile.
  await (await import('./state/downloads/downloads.ts')).downloader.peek()?.listed;
  await import('./main.tsx');
  return (await import('./offline/offer-library.ts')).offerLibrary;
}

const openApp: OpenPlayer = (stored) => {
  // The launcher keeps reporting whether a computer answers. Until the app has started, the page goes straight there.
  let offer: ReturnType<OpenPlayer> = (url) => url && location.replace(url);
  void start(stored).then((offerLibrary) => (offer = offerLibrary));
  return (url) => offer(url);
};

export default openApp;
