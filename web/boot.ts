// Loads the language before the app, because modules read their texts on import. This script is small and the page
// preloads the app beside it (see vite.config.ts), so the texts download at the same time as the app.
import { loadFirstTexts, loadLaterTexts } from './locales/language.ts';
import { ONLINE } from './storage/launch.ts';

// The launcher adds this, to get past the browser's cache.
if (location.search === `?${ONLINE}`) history.replaceState(null, '', location.pathname + location.hash);

// Every page but the home page needs the later texts at once.
if (location.pathname !== '/') void loadLaterTexts();
void loadFirstTexts().then(() => import('./main.tsx'));
