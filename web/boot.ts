// Loads the language before the app, because modules read their texts on import. This script is small and the page
// preloads the app beside it (see vite.config.ts), so the texts download at the same time as the app.
import { loadFirstTexts, loadLaterTexts } from './locales/language.ts';
import { currentAddress, normalizeAddress } from './storage/address.ts';

normalizeAddress();

// Every page but the home page needs the later texts at once.
if (currentAddress().pathname !== '/') void loadLaterTexts();
void loadFirstTexts().then(() => import('./main.tsx'));
