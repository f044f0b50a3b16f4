// The gateway's name and the roles' subtypes as Avahi sees them, on a host that has no peer: found, handed over, left, contested.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { extname, join } from 'node:path';
import { decode, type StringAnswer } from 'dns-packet';
import t from 'tap';
import { readCapture } from '../../../bin/monitor/captured.ts';
import { avahiMissing, browse, startAvahi } from '../avahi.ts';
import { NamePoll, type Opened } from '../by-name.ts';
import { type Host, Lab } from '../lab.ts';
import { PATIENCE_MS } from '../patience.ts';
import type { Running } from '../running.ts';
import { until } from '../until.ts';

const HOLDER = join(import.meta.dirname, `../name-holder${extname(import.meta.filename)}`);
const NAME = 'spotify-peer.local';
const GATEWAYS = '_gateway._sub._spotify-peer._tcp';

/** For a name that should be gone; avahi-resolve would wait five seconds. */
const NO_ANSWER_MS = 1_000;

const resolve = async (machine: Host, name: string, timeoutMs = PATIENCE_MS): Promise<string> =>
  (await machine.exec('avahi-resolve', ['-4', '-n', name], { timeoutMs })).stdout.trim().split('\t')[1] ?? '';
const sleep = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));
const signal = (running: Running, name: 'SIGUSR1' | 'SIGUSR2'): number => {
  process.kill(running.pid, name);
  return Date.now();
};
const namesOf = (holder: Running): object[] => holder.lines().filter((line) => line.includes('"event":"name"')).map((line) => JSON.parse(line));

t.test('the name of a role', { skip: skip || avahiMissing() || Lab.rawFrames() }, async (t) => {
  const lab = await Lab.create({ name: 'role-names', hosts: 4 });
  t.teardown(() => lab.close());
  const [a, b, stranger, observer] = lab.hosts as [Host, Host, Host, Host];
  const start = async (host: Host, id: string, members: readonly Host[], network = 'home'): Promise<Running> => {
    const holder = host.spawn(process.execPath, [HOLDER, network, id, members.map(({ address }) => address).join(',')], { name: `holder-${id}` });
    await holder.event('ready');
    return holder;
  };
  await startAvahi(observer);
  let [first, second, foreign] = await Promise.all([start(a, 'a', [b]), start(b, 'b', [a]), start(stranger, 'c', [])]);
  await sleep(1_000);
  signal(first, 'SIGUSR1');
  const { ms } = await until('the name resolves', () => resolve(observer, NAME), (address) => address === a.address);
  t.comment(`resolved for the first time ${ms} ms after the claim`);
  const poll = new NamePoll(observer, NAME, 'avahi-resolve');
  /** What was asked after `since`, once `page` has answered. */
  const followed = async (since: number, page: string): Promise<Opened[]> =>
    (await until(`the page of ${page}`, () => poll.since(since), (all) => all.some((one) => one.page === page))).value;
  /** Records the LAN. @returns ends that, and gives the records for the name that a host has multicast meanwhile */
  const record = async (): Promise<(host: Host) => Promise<StringAnswer[]>> => {
    const file = join(lab.directory, 'names.pcap');
    const stop = await lab.capture('switch', file);
    return async (host) => {
      await stop();
      return [...readCapture(file)]
        .filter(({ from, toPort }) => from === host.address && toPort === 5353)
        .flatMap(({ bytes }) => decode(Buffer.from(bytes)).answers ?? [])
        .filter((answer): answer is StringAnswer => answer.type === 'A' && answer.name === NAME);
    };
  };
  const flushesCaches = ({ flush, ttl }: StringAnswer): boolean => flush === true && ttl !== 0;
  const isGoodbye = ({ ttl }: StringAnswer): boolean => ttl === 0;
  const arrival = (all: readonly Opened[], page: string, since: number): number => (all.find((one) => one.page === page) as Opened).to - since;

  await t.test('leads to its holder, by host name and by subtype', async (t) => {
    await followed(Date.now(), 'a');
    const { value } = await until('the subtype', () => browse(observer, GATEWAYS), (found) => found.length > 0);
    t.match(value, [{ instance: 'nick a-aaaaaaaa', hostname: 'sp-aaaaaaaa.local', address: a.address }]);
    await until('other members have heard it', () => second.lines().at(-1) ?? '', (line) => line.includes(`"name":"${NAME}"`));
  });

  await t.test('follows a successor when the holder has died, and resolves all the while', async (t) => {
    const recordsOf = await record();
    const diedAt = Date.now();
    await first.kill('SIGKILL');
    await sleep(200);
    const claimedAt = signal(second, 'SIGUSR1');
    const all = await followed(diedAt, 'b');
    t.comment(`the page answered again ${arrival(all, 'b', claimedAt)} ms after the claim, ${arrival(all, 'b', diedAt)} ms after the death`);
    t.ok((await recordsOf(b)).some(flushesCaches), 'the successor replaces the address in caches, so nobody waits for it to expire');
    t.notOk(all.some(({ address }) => address === null), 'the name never failed');
    const { ms } = await until('the subtype has another holder', () => browse(observer, GATEWAYS), (found) => found.some(({ instance }) => instance === 'nick b-bbbbbbbb'));
    t.comment(`the subtype led to it within ${ms} ms`);
  });

  await t.test('is handed over without a gap', async (t) => {
    first = await start(a, 'a', [b]);
    await sleep(1_000);
    for (const [from, to, page] of [[second, first, 'a'], [first, second, 'b']] as const) {
      const recordsOf = await record();
      const before = Date.now();
      signal(from, 'SIGUSR2');
      await sleep(100); // as long as a coordinator may take to find another one
      const claimedAt = signal(to, 'SIGUSR1');
      await followed(claimedAt, page);
      // Avahi keeps a replaced address for a second (RFC 6762, 10.2).
      const lastSecond = (): Opened[] => poll.since(Date.now() - 1_000);
      await until('nobody is led to the old holder any more', lastSecond, (all) => all.length > 0 && all.every((one) => one.page === page));
      await until('the old holder has let go', () => from.lines(), (lines) => lines.some((line) => line.includes('"event":"dropped"')));
      const all = poll.since(before);
      t.comment(`${all.length} pages, the first of the successor ${arrival(all, page, claimedAt)} ms after its claim; the longest took ${Math.max(...all.map((one) => one.to - one.from))} ms`);
      t.ok((await recordsOf(page === 'a' ? a : b)).some(flushesCaches), 'the successor replaces the address in caches');
      t.notOk(all.some((one) => one.page === null), 'no page failed');
      t.equal(from.lines().filter((line) => line.includes('"event":"dropped"')).length, 1, 'who let go has heard its successor');
    }
    const { value } = await until('one holder', () => browse(observer, GATEWAYS), (found) => found.length === 1);
    t.match(value, [{ instance: 'nick b-bbbbbbbb' }], 'the subtype has one holder');
  });

  await t.test('is not taken by a network of the same name, nor by a machine that wants to be called so', async (t) => {
    signal(foreign, 'SIGUSR1');
    await until('a numbered name', () => resolve(observer, 'spotify-peer-2.local'), (address) => address === stranger.address);
    t.match(namesOf(foreign), [{ name: 'spotify-peer-2.local', foreigner: b.address }]);
    const rival = observer.spawn('avahi-publish', ['-a', '-R', NAME, observer.address], { name: 'rival' });
    await t.resolves(rival.line((line) => /collision|in use/i.test(line), { what: 'collision' }), 'Avahi finds the name taken');
    await rival.kill('SIGKILL');
    t.equal(await resolve(observer, NAME), b.address);
    t.same(namesOf(second).map((named) => (named as { name?: string }).name), [NAME, undefined, NAME], 'and its holder keeps it');
  });

  await t.test('passes to a network that has had a numbered one for minutes only', async (t) => {
    await poll.stop();
    const recordsOf = await record();
    await second.kill('SIGTERM');
    t.ok((await recordsOf(b)).some(isGoodbye), 'its holder says goodbye, so nobody waits for the record to expire');
    await until('the name leads to the other network', () => resolve(observer, NAME), (address) => address === stranger.address);
    t.match(namesOf(foreign).at(-1), { name: NAME, before: 'spotify-peer-2.local' });
  });

  await t.test('is gone after a holder without a successor has left, and is then anybody’s', async (t) => {
    const recordsOf = await record();
    await foreign.kill('SIGTERM');
    t.ok((await recordsOf(stranger)).some(isGoodbye), 'it says goodbye');
    await until('the name is gone', () => resolve(observer, NAME, NO_ANSWER_MS), (address) => address === '');
    observer.spawn('avahi-publish', ['-a', '-R', NAME, observer.address], { name: 'publish' });
    await until('Avahi has it', () => resolve(observer, NAME), (address) => address === observer.address);
    second = await start(b, 'b', [a]);
    await sleep(1_000);
    signal(second, 'SIGUSR1');
    await until('the second name', () => resolve(observer, 'spotify-peer-2.local'), (address) => address === b.address);
    t.match(namesOf(second), [{ name: 'spotify-peer-2.local', foreigner: observer.address }]);
    await until('its members have heard it', () => first.lines().at(-1) ?? '', (line) => line.includes('"name":"spotify-peer-2.local"'));
    t.equal(await resolve(observer, NAME), observer.address, 'who was there first has the name');
  });

  await t.test('is parted between two networks that claim it at once, and the greater address keeps it', async (t) => {
    await first.kill('SIGKILL');
    const both = await Promise.all([start(a, 'd', [], 'kids'), start(stranger, 'e', [], 'kids')]);
    for (const holder of both) signal(holder, 'SIGUSR1');
    const [kept, numbered] = ['spotify-peer-kids.local', 'spotify-peer-kids-2.local'];
    const last = (holder: Running): string => (namesOf(holder).at(-1) as { name?: string } | undefined)?.name ?? '';
    const { value, ms } = await until('a name each', () => both.map(last), (all) => [...all].sort().join() === [numbered, kept].join());
    // A few milliseconds decide whether the later one hears of the claim before it makes its own.
    const disputed = both.every((holder) => namesOf(holder).some((named) => (named as { name?: string }).name === kept));
    t.comment(`${disputed ? 'disputed, ' : ''}parted after ${ms} ms`);
    if (disputed) t.same(value, [numbered, kept]);
    await until('Avahi follows', () => Promise.all(value.map((name) => resolve(observer, name))), (found) => found.join() === [a.address, stranger.address].join());
  });
});
