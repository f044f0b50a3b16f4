// Loading a language: its plural rules, and English as the fallback.
import t from 'tap';
import { translatedWebModule } from '../../fixtures/parts/web-module.ts';

const speaks = (...languages: readonly string[]): void =>
  void Object.defineProperty(globalThis, 'navigator', { value: { languages }, configurable: true });
t.afterEach(() => Reflect.deleteProperty(globalThis, 'navigator'));

const POLISH = `{
  code: 'pl',
  name: 'Polski',
  first: async () => ({
    common: {
      home: 'Start',
      songs: intlFor('pl').counted({ one: 'utwór', few: 'utwory', many: 'utworów', other: 'utworu' }),
    },
    devices: { of: { phone: 'telefon' } },
  }),
}`;

t.test('a partial language shows its own texts, and English for the others', async (t) => {
  speaks('pl-PL', 'es');
  const { common, devices } = await translatedWebModule('locales/texts.ts', POLISH);
  t.same([common.home, common.search], ['Start', 'Search']);
  t.same([devices.of.phone, devices.of.tablet], ['telefon', 'tablet'], 'inside a nested group too');
  const { jobs } = await translatedWebModule('locales/later-texts.ts', POLISH);
  t.strictSame(jobs.coordinator, ['Coordinator', 'Assigns the other roles']);
});

t.test('each text follows the plural rules of the language that it is written in', async (t) => {
  speaks('pl');
  const { common } = await translatedWebModule('locales/texts.ts', POLISH);
  t.same([1, 2, 5, 12, 22].map(common.songs), ['1 utwór', '2 utwory', '5 utworów', '12 utworów', '22 utwory']);

  // In Russian, 21 takes the singular.
  speaks('ru');
  const fallback = await translatedWebModule('locales/texts.ts', `{ code: 'ru', name: 'Русский' }`);
  t.equal(fallback.common.albums(21), '21 albums');

  speaks('es');
  const spanish = await translatedWebModule('locales/texts.ts');
  t.equal(spanish.common.songs(1_000_000), '1.000.000 canciones', 'a missing form uses `other`');
});

t.test('a language that fails to load leaves the page in English', async (t) => {
  const warnings = t.capture(console, 'warn');
  const fail = `() => Promise.reject(new Error('offline'))`;
  const unreachable = `{ code: 'pl', name: 'Polski', first: ${fail}, later: ${fail} }`;
  speaks('pl');
  t.equal((await translatedWebModule('locales/language.ts', unreachable)).language, 'en');
  t.equal(warnings().length, 2);
  t.equal((await translatedWebModule('locales/texts.ts', unreachable)).common.home, 'Home');
  t.equal((await translatedWebModule('locales/later-texts.ts', unreachable)).settings.language, 'Language');
});
