// Whom a peer talks to at home and away. test/lab/scenarios/away.ts checks the same on real networks.
import t, { type Test } from 'tap';
import { InterfaceWatcher } from '../../../discovery/interfaces.ts';
import { contentId, type PeerId } from '../../../lib/ids.ts';
import { Perimeter } from '../../../peer/transport/perimeter.ts';
import type { Connection } from '../../../peer/transport/stream/connection.ts';
import { CAFE, computerOnLan } from '../../fixtures/parts/simulated-lan.ts';

const KNOWN = contentId<PeerId>('known');
const STRANGER = contentId<PeerId>('stranger');
const LOCAL = '192.168.1.20';
const NEIGHBOUR = '192.168.1.5';
const INTERNET = '203.0.113.5';

async function laptop(t: Test, { isOpen = true, isClosed = false } = {}) {
  const { lans, change } = await computerOnLan(t, { eth0: LOCAL });
  const connections = new Set<Connection>();
  const perimeter = new Perimeter({
    isOpen,
    lans,
    interfaces: new InterfaceWatcher({ read: () => ({}) }),
    isClosed: () => isClosed,
    isKnown: (peer) => peer === KNOWN,
    connections: () => connections,
  });
  return {
    lans,
    perimeter,
    connections,
    goToCafe: () => change({ router: CAFE }),
    admits: (peer: PeerId, remote: string): boolean =>
      perimeter.admits(peer, { local: LOCAL, remote }, { dialled: false }),
    connect(peer: PeerId, host: string): void {
      const connection = {
        hello: { peer },
        remote: { host },
        endpoints: { local: LOCAL, remote: host },
        alive: true,
        dialled: false,
        close: () => void connections.delete(connection),
      } as unknown as Connection;
      connections.add(connection);
    },
  };
}

t.test('an open network admits strangers only on a trusted LAN', async (t) => {
  const { admits, goToCafe, lans } = await laptop(t);
  t.equal(admits(STRANGER, NEIGHBOUR), true, 'at home');
  t.equal(admits(STRANGER, INTERNET), false, 'from the internet');
  await goToCafe();
  t.equal(admits(STRANGER, NEIGHBOUR), false, 'in a café with the same subnet');
  t.equal(admits(STRANGER, '127.0.0.1'), true, 'on this computer');
  t.strictSame([admits(KNOWN, NEIGHBOUR), admits(KNOWN, INTERNET)], [true, true], 'a known computer, anywhere');
  await lans.decide('confirmed');
  t.equal(admits(STRANGER, NEIGHBOUR), true, 'once the owner trusts that LAN');
});

t.test('a closed computer exchanges data only with known computers, even at home', async (t) => {
  const { admits, perimeter, connect } = await laptop(t, { isClosed: true });
  t.strictSame([admits(STRANGER, NEIGHBOUR), admits(KNOWN, NEIGHBOUR)], [false, true]);
  t.strictSame([perimeter.mayDial(NEIGHBOUR, STRANGER), perimeter.mayDial(NEIGHBOUR, KNOWN)], [false, true]);
  t.equal(perimeter.allowsData(NEIGHBOUR, 'in'), false);
  connect(KNOWN, NEIGHBOUR);
  t.equal(perimeter.allowsData(NEIGHBOUR, 'in'), true);
});

t.test('forgetting a running computer keeps it out only on an untrusted LAN', async (t) => {
  const { perimeter, lans, connect, connections } = await laptop(t);
  connect(STRANGER, NEIGHBOUR);
  perimeter.closeForgotten();
  t.strictSame([perimeter.admitsOnlyAsKnown(STRANGER, NEIGHBOUR), connections.size], [false, 1]);

  await lans.decide('refused');
  connect(KNOWN, NEIGHBOUR);
  t.equal(perimeter.admitsOnlyAsKnown(KNOWN, NEIGHBOUR), true);
  perimeter.closeForgotten();
  t.strictSame(
    [...connections].map(({ hello }) => hello.peer),
    [KNOWN],
  );
  t.equal(perimeter.admitsOnlyAsKnown(STRANGER, NEIGHBOUR), true, 'also between two connections');
});

t.test('away from home, an open network dials no strangers', async (t) => {
  const { perimeter, goToCafe } = await laptop(t);
  const dials = (peer: PeerId): boolean[] => [NEIGHBOUR, INTERNET].map((host) => perimeter.mayDial(host, peer));
  t.strictSame(dials(STRANGER), [true, true]);
  await goToCafe();
  t.strictSame(dials(STRANGER), [false, false]);
  t.strictSame(dials(KNOWN), [true, true]);
});

t.test('away from home, datagrams carry no data, and heartbeats only go to connected computers', async (t) => {
  const { perimeter, goToCafe, connect } = await laptop(t);
  const allowed = () => ({
    control: perimeter.allowsControl(NEIGHBOUR),
    in: perimeter.allowsData(NEIGHBOUR, 'in'),
    out: perimeter.allowsData(NEIGHBOUR, 'out'),
  });
  t.strictSame(allowed(), { control: true, in: true, out: false }, 'at home, before a connection');
  await goToCafe();
  t.strictSame(allowed(), { control: false, in: false, out: false });
  connect(KNOWN, NEIGHBOUR);
  t.strictSame(allowed(), { control: true, in: false, out: false });
});

t.test("arriving on an untrusted LAN closes the previous LAN's connections, but not new ones", async (t) => {
  const { perimeter, goToCafe, connect, connections } = await laptop(t);
  const remaining = (): string[] => {
    perimeter.closeStaleConnections();
    return Array.from(connections, ({ remote }) => remote.host);
  };
  connect(KNOWN, NEIGHBOUR);
  connect(STRANGER, '192.168.1.6');
  connect(STRANGER, '127.0.0.1');
  t.strictSame(remaining(), [NEIGHBOUR, '192.168.1.6', '127.0.0.1']);
  await goToCafe();
  t.strictSame(remaining(), ['127.0.0.1']);
  connect(KNOWN, NEIGHBOUR);
  t.strictSame(remaining(), ['127.0.0.1', NEIGHBOUR]);
});

t.test('a private network relies on its key, wherever it is', async (t) => {
  const { perimeter, admits, goToCafe } = await laptop(t, { isOpen: false });
  await goToCafe();
  for (const host of [NEIGHBOUR, INTERNET]) {
    const allowed = [admits(STRANGER, host), perimeter.mayDial(host, STRANGER), perimeter.allowsData(host, 'out')];
    t.strictSame(allowed, [true, true, true], host);
  }
});
