// How a peer is asked, over connections of which a test says what comes over them.
import t from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import { type PeerId, randomId } from '../../../lib/ids.ts';
import { Paths } from '../../../peer/transport/paths.ts';
import type { Connection } from '../../../peer/transport/stream/connection.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';

const PEER = randomId<PeerId>();

// most wait for two seconds of silence
t.jobs = TESTS_AT_ONCE;

class FakeConnection {
  bytesIn = 0;
  closed: PeerError | undefined;
  readonly purpose: Connection['purpose'];
  readonly #lives: boolean;
  #fail: (error: PeerError) => void = () => {};

  /** @param lives whether its other end answers a ping */
  constructor(purpose: Connection['purpose'], { lives = false } = {}) {
    this.purpose = purpose;
    this.#lives = lives;
  }

  probe(): void {
    if (this.#lives) this.bytesIn += 9;
  }

  /** Answers after three seconds. */
  requestBytes(): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      this.#fail = reject;
      setTimeout(() => resolve(Buffer.from('late')), 3_000);
    });
  }

  close(reason: PeerError): void {
    this.closed = reason;
    this.#fail(reason);
  }
}

function over(connection: () => FakeConnection | undefined, { isOnline = true } = {}): Paths {
  const find = connection as unknown as () => Connection | undefined;
  return new Paths({ bulkTo: find, controlTo: find, isOnline: () => isOnline });
}

const ask = async (connection: FakeConnection): Promise<Uint8Array | undefined> =>
  over(() => connection)
    .chunkLink(PEER)
    ?.requestBytes('chunk', []);

t.test('what was asked over a connection that ends is asked again over the next', { buffered: true }, async (t) => {
  const first = new FakeConnection('control');
  const second = new FakeConnection('control');
  let current = first;
  const asked: unknown[] = [];
  const answer = await over(() => current).sync(PEER, async (link) => {
    asked.push(link);
    if (link !== (second as unknown)) {
      current = second;
      throw new PeerError('CLOSED', 'the other computer has closed the connection');
    }
    return 'answer';
  });
  t.equal(answer, 'answer');
  t.equal(asked.length, 2);
});

t.test('a request waits for a slow reconnection only if the peer is online', { buffered: true }, async (t) => {
  const reconnectSlowly = (isOnline: boolean): Promise<string> => {
    const first = new FakeConnection('control');
    // Counted in polls, one every 20 ms, so that a busy computer changes nothing: the replacement takes a second.
    let polls = 0;
    return over(() => (++polls < 50 ? first : new FakeConnection('control')), { isOnline }).sync(PEER, async (link) => {
      if (link === (first as unknown)) throw new PeerError('CONNECTION_LOST', 'reset');
      return 'answer';
    });
  };
  t.equal(await reconnectSlowly(true), 'answer');
  await t.rejects(reconnectSlowly(false), { code: 'CONNECTION_LOST' });
});

t.test('a request gets past several half-open connections, but gives up in the end', { buffered: true }, async (t) => {
  const askPast = (halfOpen: number): Promise<string> => {
    const connections = Array.from({ length: halfOpen + 1 }, () => new FakeConnection('control'));
    return over(() => connections[0]).sync(PEER, async () => {
      connections.shift();
      if (connections.length > 0) throw new PeerError('CONNECTION_LOST', 'reset');
      return 'answer';
    });
  };
  t.equal(await askPast(10), 'answer');
  await t.rejects(askPast(50), { code: 'CONNECTION_LOST' });
});

t.test(
  'a bulk connection that is silent while an answer is due is closed, so that a fresh one takes its place',
  { buffered: true },
  async (t) => {
    const connection = new FakeConnection('bulk');
    await t.rejects(ask(connection), { code: 'TIMED_OUT' });
    t.match(connection.closed, { code: 'TIMED_OUT' });
  },
);

t.test('a connection whose other end lives is waited for', { buffered: true }, async (t) => {
  const connection = new FakeConnection('bulk', { lives: true });
  t.equal(String(await ask(connection)), 'late');
  t.equal(connection.closed, undefined);
});

t.test(
  'work with a silent peer ends early, and leaves its control connection to membership',
  { buffered: true },
  async (t) => {
    const connection = new FakeConnection('control');
    await t.rejects(
      over(() => connection).sync(PEER, () => new Promise(() => {})),
      { code: 'TIMED_OUT' },
    );
    t.equal(connection.closed, undefined);
  },
);

t.test(
  'work waits a moment for a connection that is being made; music is asked of others meanwhile',
  { buffered: true },
  async (t) => {
    const connections: FakeConnection[] = [];
    const paths = over(() => connections[0]);
    t.equal(paths.chunkLink(PEER), undefined);
    const done = paths.sync(PEER, async (link) => link);
    connections.push(new FakeConnection('control'));
    t.equal(await done, connections[0]);
    await t.rejects(
      over(() => undefined).sync(PEER, async () => 'done'),
      { code: 'CONNECTION_LOST' },
    );
  },
);
