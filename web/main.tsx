// Starts the web app.
import { render } from 'preact';
import { App } from './app.tsx';
import { followKeys } from './widgets/layout/keys.tsx';
import { followPageTitle } from './widgets/layout/page-title.ts';
import './state/theme.ts';
import { listen } from './api/live.ts';
import { arriveFromMove } from './state/player/move.ts';
import { joiningHooks, waitForAccess, openSession, session } from './api/session.ts';
import { followMediaKeys } from './state/player/media-keys.ts';
import { lazyModule, preloadModules } from './components/lazy-module.ts';
import { restorePlace } from './state/player/away.ts';
import { followProfiles } from './state/profiles.ts';
import { language } from './locales/language.ts';
import './style/tokens.css';
import './style/base.css';
import './style/controls.css';

const PAUSE_MS = 1_000;
/** Preloading waits this long, so that it doesn't compete with the first page's requests. */
const FIRST_PAGE_MS = 300;

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Opens the session as soon as a computer responds, restores the playback position and preloads the other modules.
 * An app that was started from the browser's storage (offline/start-away.ts) already has a session.
 */
async function start(): Promise<void> {
  while (session.peek() === undefined) await openSession().catch(() => sleep(PAUSE_MS));
  await waitForAccess();
  restorePlace();
  await sleep(FIRST_PAGE_MS);
  await preloadModules();
}

document.documentElement.lang = language;
joiningHooks.load = lazyModule(() => import('./api/joining.ts'));
arriveFromMove().catch(console.warn);
render(<App />, document.body);
void start();
followMediaKeys();
followPageTitle();
followKeys();
followProfiles();
// These modules follow a station's title, and a change of person, once they have been preloaded.
lazyModule(() => import('./state/player/station.ts'));
lazyModule(() => import('./state/player/switch-person.ts'));
void listen();
