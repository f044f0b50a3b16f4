// Views of the monitor on datagrams: machines, order, changes and rejections, on a screen and in lines.
import { type Answer, encode } from 'dns-packet';
import * as fc from 'fast-check';
import t from 'tap';
import { filterOf } from '../../../bin/monitor/filter.ts';
import { type Entry, TrafficLog } from '../../../bin/monitor/traffic-log.ts';
import { jsonLine, LineWriter, linesFor } from '../../../bin/monitor/lines.ts';
import { MachineNames } from '../../../bin/monitor/machine-names.ts';
import type { Datagram, DecodedDatagram } from '../../../bin/monitor/datagram-decoder.ts';
import { DatagramDecoder } from '../../../bin/monitor/datagram-decoder.ts';
import { screenLines } from '../../../bin/monitor/screen.ts';
import { View } from '../../../bin/monitor/view.ts';
import { wrap } from '../../../bin/monitor/wrap.ts';
import { colorsFor } from '../../../bin/output/table.ts';
import { widthOf } from '../../../bin/output/text.ts';
import { GROUP_BASE, GROUP_PORT, groupAddress } from '../../../discovery/group.ts';
import { MDNS_ADDRESS, MDNS_PORT } from '../../../discovery/mdns-socket.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { openNetwork } from '../../../lib/crypto/network-key.ts';
import { ELECTION, HANDOVER } from '../../../lib/protocol/coordination-events.ts';
import { ROLES } from '../../../lib/protocol/roles.ts';
import { MARK } from '../../../peer/user-data/mark-records.ts';
import { keysOf, Talker } from '../../fixtures/faults/talker.ts';

const BEGIN = Date.UTC(2026, 2, 5, 20);
const [kitchen, study] = ['aa', 'bb'].map((byte) => byte.repeat(16) as PeerId) as [PeerId, PeerId];
const names = (): MachineNames =>
  new MachineNames([
    [kitchen, 'kitchen'],
    [study, 'study'],
  ]);

function listener(isWanted: (reading: DecodedDatagram) => boolean = () => true, known = names()): TrafficLog {
  const reader = new DatagramDecoder({ keys: keysOf(), group: { host: GROUP_BASE, port: GROUP_PORT } });
  return new TrafficLog({ reader, names: known, isWanted });
}

const to = (name: 'members' | 'catalog' | 'names'): Pick<Datagram, 'to' | 'toPort'> =>
  name === 'names'
    ? { to: MDNS_ADDRESS, toPort: MDNS_PORT }
    : { to: groupAddress(GROUP_BASE, name), toPort: GROUP_PORT };
const datagram = (bytes: Uint8Array, ms = 0, name: 'members' | 'catalog' | 'names' = 'members'): Datagram => ({
  at: BEGIN + ms,
  from: '10.99.0.1',
  fromPort: 4_000,
  ...to(name),
  bytes,
});

const plain = colorsFor({ isTTY: false });
interface Size {
  readonly width: number;
  readonly height: number;
}
const paint = (heard: TrafficLog, view: View, size: Size = { width: 80, height: 24 }): readonly string[] =>
  screenLines(heard, view, { ...size, colors: plain, now: heard.at, title: 'home', status: '1/s' });

t.test('a lost pulse counts as loss, and one that went to a single machine does not', async (t) => {
  const heard = listener();
  const talker = new Talker();
  const machine = () => heard.machines.all[0];
  heard.hear(datagram(talker.beat()));
  t.equal(machine()?.loss, undefined);
  heard.hear(datagram(talker.beat(), 1_000));
  talker.pulse(); // by unicast, just before the next beat
  heard.hear(datagram(talker.beat(), 2_050));
  t.equal(machine()?.loss, 0);
  talker.beat();
  heard.hear(datagram(talker.beat(), 4_000));
  t.equal(machine()?.loss, 1 / 4);
  t.equal(machine()?.jitterMs, 0, 'the interval around a gap says nothing of lateness');
  heard.hear(datagram(talker.beat(), 5_400));
  t.equal(Math.round(machine()?.jitterMs ?? 0), 300, 'a tenth of a period is drift on purpose');
});

for (const kind of ['beat', 'pulse'] as const) {
  t.test(`a coordinator that dies after a single ${kind} is shown as silent`, async (t) => {
    const heard = listener();
    const view = new View(heard, { all: false });
    const rowOf = (name: string) => paint(heard, view).find((line) => line.startsWith(name));
    heard.hear(datagram(new Talker({ peer: kitchen })[kind]({ coordinator: kitchen })));
    t.match(rowOf('kitchen'), 'coordinator');

    heard.hear(datagram(new Talker({ peer: study }).beat({ coordinator: study }), 10_000));
    t.match(rowOf('kitchen'), 'silent for');
    t.match(rowOf('study'), 'coordinator');
  });
}

const RESTING = [{ resting: true }, { periodMs: 4_000, activeForMs: 0 }] as const;

t.test('a computer that rests and wakes is neither silent nor late, but one that dies at rest is', async (t) => {
  const heard = listener();
  const talker = new Talker({ peer: kitchen });
  const view = new View(heard, { all: false });
  const rowAt = (ms: number) =>
    screenLines(heard, view, { width: 80, height: 24, colors: plain, now: BEGIN + ms, title: '', status: '' })[2];
  heard.hear(datagram(talker.beat({}, { periodMs: 300, activeForMs: 250 })));
  t.match(rowAt(0), / active *$/);
  for (const ms of [250, 4_650, 9_050]) heard.hear(datagram(talker.beat(...RESTING), ms));
  t.match(rowAt(13_400), / 0% +0 ms +resting *$/);
  t.match(rowAt(26_000), / - +silent for 17 s/);
  heard.hear(datagram(talker.beat({}, { periodMs: 300, activeForMs: 60_000 }), 13_400));
  t.match(rowAt(13_400), / 0% +0 ms +active *$/);
});

t.test('every beat names its pace, and a release that cannot rest is always active', async (t) => {
  const heard = listener();
  const talker = new Talker({ peer: kitchen });
  const lineOf = (bytes: Buffer): string => linesFor(heard.names.of)(heard.hear(datagram(bytes)) as Entry, 0);
  t.match(lineOf(talker.beat(...RESTING)), '; resting\n');
  t.match(lineOf(talker.beat({}, { activeForMs: 41_500 })), '; active for another 42 s\n');
  t.match(lineOf(talker.beat({}, { activeForMs: 0 })), '; active\n');
  t.match(lineOf(talker.beat()), '; always active\n');
  t.match(paint(heard, new View(heard, { all: false }))[2], /^kitchen .* always active/);
});

t.test('an election and a hand-over are news once, and not for who has just begun to listen', async (t) => {
  const heard = listener();
  const first = new Talker({ peer: kitchen });
  const second = new Talker({ peer: study });
  const newsOf = (bytes: Uint8Array): unknown => heard.hear(datagram(bytes))?.news;
  const claims = [{ role: 'music', number: 1 }] as const;
  t.same(newsOf(first.beat({ coordinator: kitchen, term: 4, claims })), []);
  t.same(newsOf(second.beat({ coordinator: kitchen, term: 4 })), []);
  t.same(newsOf(second.beat({ coordinator: study, term: 5, claims })), [
    { kind: 'coordinates', peer: study, term: 5 },
    { kind: 'holds', role: 'music', peer: study, from: kitchen },
  ]);
  t.same(newsOf(second.beat({ coordinator: study, term: 5, claims })), []);
  const screen = paint(heard, new View(heard, { all: false })).join('\n');
  t.match(screen, /study is now the coordinator, term 5; music\s+moved\s+from\s+kitchen\s+to\s+study/);
  t.match(screen, /study .* coordinator, music/);
});

t.test('operations stand in the order of all machines, and a late one says so', async (t) => {
  const heard = listener();
  const one = new Talker({ peer: kitchen });
  const other = new Talker({ peer: study });
  const late = other.operation(3, 'playlist/x', null);
  const star = one.operation(8, `star/anna/song/${kitchen}`, MARK.encode({ number: 0, rest: [] }));
  t.match(heard.hear(datagram(star, 0, 'catalog')), { overtaken: 0, isRepeated: false });
  t.match(heard.hear(datagram(late, 0, 'catalog')), { overtaken: 1 });
  t.same(
    heard.arrivals.inOrder.map(({ number, operation }) => [number, operation.lamport]),
    [
      [2, 3],
      [1, 8],
    ],
  );
  const view = new View(heard, { all: false });
  view.press({ sequence: '2' }, 10);
  const [, first, second] = paint(heard, view).filter((line) => /playlist|star|ARRIVED/.test(line));
  t.match(first, /^ +3 +late 2 +study +playlist\/x deleted$/);
  t.match(second, /^ +8 +1 +kitchen +star\/anna\/song\/aaaaaaaa \(/);
});

t.test('what cannot be read is told with reason and sender', async (t) => {
  const heard = listener();
  const talker = new Talker();
  const sealed = talker.beat();
  const altered = talker.beat();
  altered[60] = (altered[60] as number) ^ 1;
  const strange = new Talker({ network: openNetwork('next door') }).beat();
  for (const bytes of [
    sealed,
    sealed,
    altered,
    strange,
    Buffer.from('hello'),
    Buffer.from('SP\x09'),
    new Uint8Array(5_000),
  ])
    heard.hear(datagram(bytes));
  heard.hear(datagram(Buffer.from('no dns'), 0, 'names'));
  const why = heard.rejections.all.map(({ from, why }) => `${from} ${why}`).toReversed();
  t.match(why, [
    "10.99.0.1 tampered with, or sent without the house's key",
    /^10\.99\.0\.1 from another house \([0-9a-f]{8}\), computer [0-9a-f]{8}$/,
    '10.99.0.1 not from spotify-peer',
    '10.99.0.1 different protocol version: 9',
    '10.99.0.1 too large',
    /malformed/,
  ]);
  t.equal(why.length, 6, 'a duplicate from another interface is not a rejection');
  const [, copy] = heard.lists().everything as readonly [Entry, Entry];
  t.equal(linesFor(heard.names.of)(copy, 0), '', 'and no line for people');
});

t.test('names of machines come from mDNS, and its records are told in words', async (t) => {
  const heard = listener();
  const id = 'cc'.repeat(16);
  const instance = 'attic-cccccccc._spotify-peer._tcp.local';
  const answers: Answer[] = [
    { type: 'PTR', name: '_spotify-peer._tcp.local', ttl: 10, data: instance },
    { type: 'SRV', name: instance, ttl: 10, data: { port: 17_784, target: 'sp-cccccccc.local' } },
    { type: 'TXT', name: instance, ttl: 10, data: [`id=${id}`, 'v=3'] },
    { type: 'A', name: 'sp-cccccccc.local', ttl: 0, data: '10.99.0.3' },
  ];
  const entry = heard.hear(datagram(encode({ type: 'response', answers }), 0, 'names'));
  t.equal(heard.names.of(id), 'attic');
  const line = linesFor(heard.names.of)(entry as NonNullable<typeof entry>, 0);
  t.match(
    line,
    /attic-cccccccc offers _spotify-peer\._tcp; attic-cccccccc is at sp-cccccccc:17784; sp-cccccccc is 10\.99\.0\.3 \(withdrawn\)\n$/,
  );
});

t.test('JSON keeps its fields, and tells what the monitor missed', async (t) => {
  const heard = listener();
  const written: string[] = [];
  const output = { writableLength: 0, write: (text: string) => written.push(text) > 0 };
  const lines = new LineWriter(output, jsonLine);
  const bytes = new Talker({ peer: kitchen }).beat();
  lines.missed(3);
  for (const one of [bytes, Buffer.from('SP\x09')])
    lines.write(heard.hear(datagram(one)) as NonNullable<ReturnType<TrafficLog['hear']>>);
  output.writableLength = 1e9;
  lines.write(heard.hear(datagram(bytes)) as NonNullable<ReturnType<TrafficLog['hear']>>);
  await new Promise(setImmediate);
  const [beat, dropped, ...more] = written
    .join('')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  t.match(beat, {
    at: BEGIN,
    group: 'members',
    from: '10.99.0.1',
    bytes: bytes.byteLength,
    peer: kitchen,
    counter: 1,
    kind: 'beat',
    periodMs: 1_000,
    pulse: { number: 1 },
    missed: 3,
  });
  t.same(dropped, { at: BEGIN, group: 'members', from: '10.99.0.1', bytes: 3, dropped: 'version', version: 9 });
  t.same(more, [], 'nothing piles up for a reader that is too slow');
});

t.test('messages are chosen by machine, place and kind', async (t) => {
  const bytes = new Talker({ peer: kitchen }).beat();
  const shows = (options: Parameters<typeof filterOf>[0]): boolean =>
    listener(filterOf(options, names())).hear(datagram(bytes)) !== undefined;
  for (const options of [
    {},
    { computer: ['Kitchen'] },
    { computer: ['aaaa'] },
    { computer: ['10.99.0.1'] },
    { in: ['members'], kind: ['pulse', 'beat'] },
  ])
    t.ok(shows(options), JSON.stringify(options));
  for (const options of [{ computer: ['study'] }, { in: ['names'] }, { in: ['members'], kind: ['pulse'] }])
    t.notOk(shows(options), JSON.stringify(options));
  t.throws(() => filterOf({ kind: ['beet'] }, names()), {
    code: 'BAD_USAGE',
    message: /'beet' for --kind; choose from beat, pulse/,
  });
  t.throws(() => filterOf({ in: ['member'] }, names()), { code: 'BAD_USAGE' });
  t.throws(() => filterOf({ in: ['unicast'] }, names()), { code: 'BAD_USAGE' }, 'live, nobody else is heard there');
  t.doesNotThrow(() => filterOf({ in: ['unicast'], replay: 'evening.pcapng' }, names()));

  const record = {
    type: 'PTR' as const,
    name: '_spotify-peer._tcp.local',
    data: 'kitchen-aaaaaaaa._spotify-peer._tcp.local',
  };
  const response = encode({ type: 'response', answers: [record] });
  const finds = (machine: string): boolean =>
    listener(filterOf({ computer: [machine] }, names())).hear(datagram(response, 0, 'names')) !== undefined;
  t.same([finds('kitchen'), finds('study')], [true, false], 'mDNS names machines in its text');
});

t.test('a network of the neighbours is counted among rejections, and fills no list', async (t) => {
  const heard = listener();
  heard.hear(datagram(new Talker({ network: openNetwork('cottage') }).beat()));
  const { everything, messages, rejections } = heard.lists();
  t.same([everything.length, messages.length, rejections.length], [1, 0, 1]);
});

t.test('a machine that said goodbye has left', async (t) => {
  const heard = listener();
  const talker = new Talker({ peer: kitchen });
  heard.hear(datagram(talker.beat()));
  heard.hear(datagram(talker.say({ kind: 'goodbye' }), 10));
  t.match(paint(heard, new View(heard, { all: false })).join('\n'), /kitchen .* left/);
});

const screenOf = (heard: TrafficLog, tab = '1'): string => {
  const view = new View(heard, { all: false });
  view.press({ sequence: tab }, 10);
  return paint(heard, view).join('\n');
};

t.test('network checks appear in the traffic, but not among the computers', async (t) => {
  const heard = listener();
  heard.hear(datagram(new Talker({ peer: kitchen }).beat()));
  const probe = { kind: 'probe', run: 1, number: 1, answer: 'sender', padding: new Uint8Array(64) } as const;
  for (let i = 0; i < 7; i++) {
    const check = new Talker();
    const entry = heard.hear(datagram(check.say(probe))) as Entry;
    t.match(linesFor(heard.names.of)(entry, 0), /members +\(check\) +probe 1/);
    t.match(JSON.parse(jsonLine(entry, 0)), { kind: 'probe', peer: check.peer });
    heard.hear(datagram(check.say({ kind: 'ping', nonce: 1 })));
  }

  t.same(
    heard.machines.all.map(({ peer }) => peer),
    [kitchen],
  );
  t.match(screenOf(heard), /\(check\) +probe 1.*\n.*\(check\) +ping 1/);
});

t.test('the screen points to doctor until two computers have been heard', async (t) => {
  const heard = listener();
  t.match(screenOf(heard), /No heartbeats have arrived.*\n[^]* doctor\n[^]*Nothing has arrived yet/);

  heard.hear(datagram(encode({ type: 'query', questions: [{ type: 'PTR', name: '_ipp._tcp.local' }] }), 0, 'names'));
  t.match(screenOf(heard), /No heartbeats have arrived[^]*Only unrelated traffic/);

  heard.hear(datagram(new Talker({ peer: kitchen }).beat()));
  t.match(screenOf(heard), /Only kitchen has been heard[^]* doctor\n[^]*Only routine traffic/);

  heard.hear(datagram(new Talker({ peer: study }).beat()));
  t.notMatch(screenOf(heard), 'doctor');
});

t.test('all roles of a coordinator fit into 80 columns, whatever its name and address', async (t) => {
  for (const name of ['kitchen', 'the-old-computer-under-the-stairs']) {
    const heard = listener(undefined, new MachineNames([[kitchen, name]]));
    const claims = ROLES.map((role, i) => ({ role, number: i + 1 }));
    const bytes = new Talker({ peer: kitchen }).beat({ coordinator: kitchen, term: 1, claims });
    heard.hear({ ...datagram(bytes), from: '192.168.178.120' });

    const screen = screenOf(heard);
    t.match(screen, /coordinator,\s+gateway,\s+users,\s+music,\s+recommendations\n/);
    t.same(
      screen.split('\n').filter((line) => widthOf(line) > 80),
      [],
    );
  }
});

t.test('the elections tab lists each event once, with its reason, and keeps every step', async (t) => {
  const heard = listener();
  const first = new Talker({ peer: kitchen });
  const second = new Talker({ peer: study });
  const hear = (ms: number, bytes: Buffer): unknown => heard.hear(datagram(bytes, ms));
  const claims = (['users', 'music'] as const).map((role, i) => ({ role, number: i + 1 }));
  const logHandOver = (ms: number, { role, number }: (typeof claims)[number]): unknown => {
    const token = { term: 2, coordinator: study, number };
    const value = HANDOVER.encode({ role, from: kitchen, to: study, token, why: 'silent', at: 0 });
    return hear(ms, second.operation(10 + number, `handover/0${number}`, value));
  };
  hear(0, first.beat({ coordinator: kitchen, term: 1, claims }));
  hear(0, second.beat({ coordinator: kitchen, term: 1 }));

  // The second attempt at the election is a step of its own.
  for (const ms of [2_000, 2_100, 5_000]) hear(ms, second.say({ kind: 'election', rank: 1, term: 1 }));
  hear(5_100, second.pulse({ coordinator: study, term: 2 }));
  for (const ms of [5_100, 5_200, 5_400]) hear(ms, second.say({ kind: 'coordinator', term: 2 }));
  const won = ELECTION.encode({ coordinator: study, before: kitchen, term: 2, reason: 'silent', at: 0 });
  hear(5_400, second.operation(10, 'election/00', won));

  // One hand-over is logged before the pulse that shows it, and one after.
  for (const claim of claims.slice(0, 1)) logHandOver(5_500, claim);
  hear(5_500, second.pulse({ coordinator: study, term: 2, claims }));
  for (const claim of claims.slice(1)) logHandOver(5_600, claim);
  hear(9_000, first.pulse({ coordinator: study, term: 2 }));
  hear(9_100, first.pulse({ coordinator: kitchen, term: 3, claims: claims.slice(1) }));

  const items = screenOf(heard, '3')
    .replaceAll(/\n {22}/g, ' ')
    .match(/(?<=^\d\d:\S+ \w+ +)\S.*/gm);
  t.same(items, [
    'Bully election: candidate with rank 1, latest known term 1',
    'Bully election: candidate with rank 1, latest known term 1',
    'study won the Bully election, term 2: kitchen stopped responding',
    'users and music moved from kitchen to study: kitchen stopped responding',
    'kitchen won the Bully election, term 3',
    'music moved from study to kitchen',
  ]);
  t.equal(screenOf(heard).match(/Bully coordinator/g)?.length, 3, 'the messages tab still shows every datagram');
});

t.test('a role that a computer took while it was cut off has only moved if it keeps it', async (t) => {
  for (const keeps of [false, true]) {
    const heard = listener();
    const cutOff = new Talker({ peer: kitchen });
    const stayed = new Talker({ peer: study });
    const moves: string[] = [];
    const hear = (ms: number, talker: Talker, holds: boolean): void => {
      const beat = talker.beat({ coordinator: kitchen, term: 1, claims: holds ? [{ role: 'users', number: 1 }] : [] });
      for (const news of heard.hear(datagram(beat, ms))?.news ?? []) moves.push(`${news.kind} ${news.peer}`);
    };
    hear(0, cutOff, false);
    for (let ms = 0; ms <= 30_000; ms += 1_000) hear(ms, stayed, true);
    hear(30_100, cutOff, true);
    hear(30_200, cutOff, true);
    t.same(moves, []);

    hear(31_000, stayed, !keeps);
    hear(31_100, cutOff, keeps);
    t.same(moves, keeps ? [`holds ${kitchen}`] : []);
  }
});

t.test('a value of one byte is counted in the singular', async (t) => {
  const heard = listener();
  const talker = new Talker();
  for (const [i, key] of ['holding/x', 'election/00'].entries())
    heard.hear(datagram(talker.operation(i + 1, key, Uint8Array.of(1)), 0, 'catalog'));
  t.match(screenOf(heard, '2'), /holding\/x \(1 byte\)\n.*\(1 byte, /);
});

t.test('a narrow screen names the list that it shows, and numbers the others', async (t) => {
  const heard = listener();
  const view = new View(heard, { all: false });
  view.press({ sequence: '3' }, 10);
  t.ok(paint(heard, view, { width: 30, height: 10 }).includes('1 2 3 elections 4'));
});

t.test('the screen is full at any size, no line is too wide, and text of others is only text', async (t) => {
  const heard = listener();
  const talkers = Array.from({ length: 12 }, () => new Talker());
  for (const [i, talker] of talkers.entries()) {
    heard.hear(datagram(talker.beat({ coordinator: talker.peer, term: i }), i));
    heard.hear(datagram(talker.beat({ coordinator: talker.peer, term: i + 1 }), 1_000 + i));
    heard.hear(datagram(talker.operation(i + 1, `playlist/\x1b[2J雨の街${i}`, null), i, 'catalog'));
  }
  heard.hear(
    datagram(
      encode({ type: 'query', questions: [{ type: 'PTR', name: '\x1b]0;owned\x07._spotify-peer._tcp.local' }] }),
      0,
      'names',
    ),
  );
  const view = new View(heard, { all: true });
  const sizes = [
    [80, 24],
    [120, 40],
    [40, 20],
    [40, 8],
    [20, 6],
    [10, 3],
    [1, 1],
  ] as const;
  for (const [width, height] of sizes) {
    for (const sequence of ['1', 'a', '2', '3', '4']) {
      view.press({ sequence, name: sequence }, 10);
      const lines = paint(heard, view, { width, height });
      t.equal(lines.length, height, `${width}x${height}`);
      const wide = lines.filter((line) => widthOf(line) > Math.max(40, width) || /[\x00-\x1f]/.test(line));
      t.same(wide, [], `${width}x${height} ${sequence}`);
    }
  }
});

t.test('keys pause, scroll, search and turn pages', async (t) => {
  const heard = listener();
  const talker = new Talker();
  const say = (number: number): unknown =>
    heard.hear(datagram(talker.operation(number, `playlist/number${number}.`, null), 0, 'catalog'));
  for (let number = 1; number <= 50; number++) say(number);
  const view = new View(heard, { all: false });
  const shown = (): string => paint(heard, view).join('\n');
  t.match(shown(), /number50\./);
  view.press({ name: 'up' }, 10);
  say(51);
  t.notMatch(shown(), /number5[01]\./, 'the list stands still for who reads it');
  for (let i = 0; i < 20; i++) view.press({ name: 'pageup' }, 10);
  t.match(shown(), /number1\./);
  view.press({ name: 'pagedown' }, 10);
  t.notMatch(shown(), /number1\./, 'it did not scroll beyond the first line');
  view.press({ name: 'space' }, 10);
  t.match(shown(), /number51\./);
  for (const sequence of '/number7q') view.press({ sequence, name: sequence }, 10);
  view.press({ name: 'backspace' }, 10);
  view.press({ name: 'return' }, 10);
  t.match(shown(), /matching 'number7'[^]*number7\./);
  t.notMatch(shown(), /number8\./);
  view.press({ name: 'escape' }, 10);
  t.match(shown(), /number51\./);
});

t.test('text is broken between words, and never wider than its place', async (t) => {
  t.same(wrap('one two three', { width: 8, most: 3 }), ['one two', 'three']);
  t.same(wrap('one two three four', { width: 8, most: 2 }), ['one two', 'three f…']);
  t.same(wrap('one extraordinary', { width: 8, most: 3 }), ['one', 'extraor…'], 'a word wider than the line is cut');
  await fc.assert(
    fc.property(
      fc.string({ unit: 'grapheme', maxLength: 60 }),
      fc.integer({ min: 2, max: 30 }),
      fc.integer({ min: 1, max: 4 }),
      (text, width, most) => {
        const lines = wrap(text, { width, most });
        return lines.length <= most && lines.every((line) => widthOf(line) <= width);
      },
    ),
  );
});
