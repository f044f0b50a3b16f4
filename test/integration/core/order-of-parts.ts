// The order in which the parts of a peer learn of changes and stop. Both follow from the order in which they open.
import t from 'tap';
import { COPIES, COPIES_SETTING } from '../../../lib/protocol/setting.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';

/** Records the first call of each method, which is given as `[label, object, method name]`. */
function recordOrder(methods: readonly (readonly [string, object, string])[]): Set<string> {
  const called = new Set<string>();
  for (const [label, object, name] of methods) {
    const original = Reflect.get(object, name) as (...args: unknown[]) => unknown;
    Reflect.set(object, name, (...args: unknown[]) => {
      called.add(label);
      return original.apply(object, args);
    });
  }
  return called;
}

t.test('the catalog and the user data learn of a change before the parts that read them', async (t) => {
  const { core } = await settledPeer(t, await home(t), { name: 'attic' });
  const { replica, catalog, people, settled, trash, copies } = await core.session();
  const called = recordOrder([
    ['catalog', catalog, 'refresh'],
    ['user data', people, 'refresh'],
    ['settled time', settled, 'moved'],
    ['trash', trash, 'refresh'],
    ['copies', copies.keeping, 'refresh'],
    ['event log', core.eventLog, 'applied'],
  ]);
  const keys: string[] = [];
  replica.listen({ prefix: COPIES_SETTING, changed: (_, winners) => keys.push(...winners.map(({ key }) => key)) });
  const value = COPIES.encode({ machines: 3 });
  await replica.write([
    { key: 'holding/unrelated', value },
    { key: COPIES_SETTING, value },
  ]);
  t.same([...called], ['catalog', 'user data', 'settled time', 'trash', 'copies', 'event log']);
  t.same(keys, [COPIES_SETTING], 'a listener with a prefix sees only its own keys');
});

t.test('a peer stops its services, hands over its roles, says goodbye, and then closes its data', async (t) => {
  const peer = await settledPeer(t, await home(t), { name: 'attic' });
  const { core, features } = peer;
  const session = await core.session();
  const steps = [
    ['alarms', features.alarms.alarmClock, 'stop'],
    ['uploads', features.uploads.uploads, 'stop'],
    ['backups', core.userDataOnDisks, 'stop'],
    ['handover', session, 'handOver'],
    ['membership', session.neighbours, 'rest'],
    ['roles', session.roles, 'stop'],
    ['transcoder', session.streaming.transcoder, 'close'],
    ['downloads', session.sharing.payloads, 'close'],
    ['copies', session.copies.machines, 'stop'],
    ['suggestions', session.suggestions.builder, 'close'],
    ['goodbye', session.neighbours, 'leave'],
    ['replica', session.replica, 'close'],
    ['catalog', session.catalog, 'close'],
    ['user data', session.people, 'close'],
    ['addresses', session.neighbours, 'remember'],
    ['cache', session.cache, 'close'],
    ['LANs', core.lans, 'stop'],
  ] as const;
  const called = recordOrder(steps);
  await peer.stop();
  t.same(
    [...called],
    steps.map(([label]) => label),
  );
});
