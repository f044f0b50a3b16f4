// The English texts of the web app, so that tests find controls by their real labels.
import { webModules } from '../../fixtures/parts/web-module.ts';

// The texts ask for the browser's languages as they load.
Object.defineProperty(globalThis, 'navigator', { value: { languages: ['en'] }, configurable: true });
export const labels = await webModules('locales/en/first.ts', 'locales/en/later.ts');
Reflect.deleteProperty(globalThis, 'navigator');
