// Keeps answers from the downloads apart from a computer's, and recovers from a lost connection to the store.
import { setImmediate as turn } from 'node:timers/promises';
import t from 'tap';
import { webModules } from '../../fixtures/parts/web-module.ts';

Object.assign(globalThis, {
  location: { hostname: 'a', origin: 'http://a' },
  document: new EventTarget(),
  addEventListener: () => undefined,
});
Object.defineProperty(globalThis, 'sessionStorage', { value: undefined, configurable: true });
globalThis.fetch = () => Promise.reject(new TypeError('refused'));
const web = await webModules(
  'api/client.ts',
  'api/connection.ts',
  'api/offline.ts',
  'components/lists/pages.ts',
  'storage/reopening.ts',
);

t.test('a stored answer never passes for that of a computer', async (t) => {
  web.isConnected.value = false;
  web.offline.respond = async () => Response.json(['stored']);
  t.same(await web.api('GET /api/playlists'), ['stored']);
  await t.rejects(web.askComputer('GET /api/playlists'), /no machine/);
});

t.test('a paged list never holds pages from two sources', async (t) => {
  let source = 'home';
  const pages = new web.Pages(async () => ({ total: 3, items: [source] }), 1);
  pages.want(0, 1);
  await turn();
  pages.want(2, 2);
  source = 'away';
  web.sourceChanges.value += 1;
  await turn();
  t.strictSame(
    [0, 1, 2].map((i) => pages.at(i)),
    [undefined, undefined, 'away'],
  );
  t.same(await pages.slice(0, 3), ['away', 'away', 'away']);
});

t.test('a lost IndexedDB connection is reopened once, and does not count as a full device', async (t) => {
  const [lost, full] = ['UnknownError', 'QuotaExceededError'].map((name) => new DOMException('', name));
  const outcomeWith = (...connections: unknown[]): Promise<unknown> => {
    const transact = web.reopening(() => {
      const failure = connections.shift();
      return () => (failure ? Promise.reject(failure) : Promise.resolve('saved'));
    });
    return transact().catch((error: unknown) => error);
  };
  t.equal(await outcomeWith(lost), 'saved');
  t.equal(await outcomeWith(lost, lost), lost);
  t.equal(await outcomeWith(full), full);
  t.same([lost, full].map(web.isQuotaError), [false, true]);
});
