// The web app uses one word for each thing. docs/internals/GLOSSARY.md has the table.
import t from 'tap';
import { webModules } from '../../fixtures/parts/web-module.ts';

type Language = 'en' | 'es';

interface Rule extends Readonly<Record<Language, RegExp>> {
  /** What to write instead. */
  readonly use: string;
  /** Texts in which the word means something else. */
  readonly except?: readonly string[];
}

const RETIRED: readonly Rule[] = [
  {
    use: 'person',
    en: /\b(profile|account|user|member)s?\b/i,
    es: /\b(perfil(es)?|(una|tu|su|la|las|de|sin|con|mi) cuentas?|^cuentas?$|usuarios?|miembros?)\b/i,
    // Spotify, ListenBrainz and music apps have their own words.
    except: [
      'imports.steps',
      'scrobbling.listenbrainz',
      'scrobbling.token',
      'apps.user',
      'apps.guideUser',
      'apps.anyName',
      'apps.code',
    ],
  },
  { use: 'password', en: /app password|passphrase/i, es: /contraseñas? de aplicación|frase de/i },
  { use: 'invitation', en: /\b(an|the|this|your|that) invite\b/i, es: /enlace de invitado/i },
  {
    use: 'house',
    en: /\b(open|private|closed|another|separate) network|network (is )?(open|private)|(other|another|second) home/i,
    es: /\b(otra red|red (es |sea |está )?(abierta|privada|cerrada)|otro hogar)\b/i,
  },
  {
    use: "the computer's name",
    en: /\b(this computer|machines?|peers?)\b/i,
    es: /\b(este ordenador|máquinas?)\b/i,
    except: ['thisComputer.title'],
  },
  {
    use: 'device or speaker',
    en: /this browser|network speaker/i,
    es: /este navegador|altavo(z|ces) de red/i,
    // It is the browser that lacks these features, not the device.
    except: ['settings.unsupported'],
  },
  { use: 'music folder', en: /\binbox/i, es: /(bandeja|carpeta) de entrada|buzón/i },
  {
    use: 'copy or safe',
    en: /\b(spares?|(un)?protected|protection|cached?|keep on|available offline)\b/i,
    es: /proteg|protección|caché|disponibles? sin conexión/i,
  },
  {
    use: 'keep a copy',
    en: /\b(un)?pin(s|ned)?\b/i,
    es: /\bfija(r|d[oa]s?)\b/i,
    except: ['playlists.pin', 'playlists.unpin', 'frame.pinned'],
  },
  {
    use: 'save, export or copy',
    en: /download/i,
    es: /descarg/i,
    // Music on this device, and the system's Downloads folder.
    except: ['downloads', 'common', 'frame.offline', 'picker.places'],
  },
  { use: 'trash', en: /\brecovery\b|recently deleted/i, es: /recuperación|eliminad[oa]s recientemente/i },
  {
    use: 'a link to the computer’s page',
    en: /computer(’s)? login|login link|device that manages|shared address|join code|trusted network|backup file|coordinator/i,
    es: /código de acceso|enlace de (acceso|inicio)|red(es)? de confianza|coordinador/i,
    // A computer with an older release, or in another location, can only join with the code.
    except: ['goPrivate'],
  },
];

/** Groups and texts that only a computer's page shows, or the technical details of House. */
const TECHNICAL = ['settings.sharedAddress', 'jobs', 'logins', 'network', 'backups.backups', 'errors.BAD_CODE'];

const isIn = (path: string, prefixes: readonly string[] = []): boolean =>
  prefixes.some((prefix) => `${path}.`.startsWith(`${prefix}.`));

const objectOf = (value: unknown): object =>
  new Proxy({}, { get: (_, key) => (key === Symbol.toPrimitive ? () => 'Anna' : value) });
const SMART_RULE = { field: 'year', op: 'is' };
const SAMPLES = [0, 1, 2, 'Anna', null, [], ['Anna'], ['Anna', 'Ben'], SMART_RULE, ...[0, 2, 'Anna'].map(objectOf)];

const argumentLists = (length: number): unknown[][] =>
  length === 0 ? [[]] : argumentLists(length - 1).flatMap((list) => SAMPLES.map((sample) => [...list, sample]));

/** What a function returns for every combination of the samples that it accepts. */
function results(text: (...args: unknown[]) => unknown): string[] {
  // Later parameters repeat the first three, which keeps the number of calls small.
  const all = argumentLists(Math.min(text.length, 3)).flatMap((args) => {
    try {
      return [text(...args, ...args)];
    } catch {
      return [];
    }
  });
  return [...new Set(all)].filter((result): result is string => typeof result === 'string');
}

function render(path: string, text: unknown): [path: string, text: string][] {
  if (typeof text === 'string') return [[path, text]];
  if (typeof text !== 'function')
    return Object.entries(text ?? {}).flatMap(([key, inner]) => render(path ? `${path}.${key}` : key, inner));
  const texts = results(text as () => unknown);
  if (texts.length === 0) throw new Error(`no sample fits the parameters of ${path}`);
  return texts.map((one) => [path, one]);
}

async function textsOf(language: Language): Promise<[path: string, text: string][]> {
  Object.defineProperty(globalThis, 'navigator', { value: { languages: [language] }, configurable: true });
  try {
    return render('', await webModules(`locales/${language}/first.ts`, `locales/${language}/later.ts`));
  } finally {
    Reflect.deleteProperty(globalThis, 'navigator');
  }
}

for (const language of ['en', 'es'] as const) {
  t.test(`no text outside a computer's page has a retired word (${language})`, async (t) => {
    const texts = await textsOf(language);
    t.ok(texts.length > 1_000);
    const faults = new Set<string>();
    for (const [path, text] of texts.filter(([path]) => !isIn(path, TECHNICAL))) {
      const words = text.replaceAll(/spotify-peer|--\w+|\{\w+\}/g, '');
      for (const rule of RETIRED) {
        const [found] = rule[language].exec(words) ?? [];
        if (found && !isIn(path, rule.except)) faults.add(`${path} says "${found}"; use ${rule.use}`);
      }
    }
    t.strictSame([...faults], []);
    const prefixes = [...TECHNICAL, ...RETIRED.flatMap(({ except = [] }) => except)];
    const unused = prefixes.filter((prefix) => !texts.some(([path]) => isIn(path, [prefix])));
    t.strictSame(unused, [], 'every exception names a text');
  });
}

t.test('Spanish calls a backup "respaldo", and never "copia"', async (t) => {
  const english = await textsOf('en');
  const pathsSaying = (word: RegExp) => new Set(english.filter(([, text]) => word.test(text)).map(([path]) => path));
  const aboutBackups = pathsSaying(/\bback(up|ed up|ing up)/i);
  const aboutCopies = pathsSaying(/\bcop(y|ies)\b/i);
  const faults = (await textsOf('es')).filter(
    ([path, text]) =>
      /copias? de seguridad/i.test(text) ||
      (aboutBackups.has(path) && !aboutCopies.has(path) && /\bcopias?\b/i.test(text)),
  );
  t.ok(aboutBackups.size > 50);
  t.strictSame([...new Set(faults.map(([path]) => path))], []);
});
