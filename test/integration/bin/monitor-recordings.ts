// Recordings of the monitor, captures of other programs, and damage: to datagrams and to files.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { encode } from 'dns-packet';
import * as fc from 'fast-check';
import t from 'tap';
import { readCapture } from '../../../bin/monitor/captured.ts';
import { TrafficLog } from '../../../bin/monitor/traffic-log.ts';
import { jsonLine, linesFor } from '../../../bin/monitor/lines.ts';
import { MachineNames } from '../../../bin/monitor/machine-names.ts';
import { type Datagram, DatagramDecoder } from '../../../bin/monitor/datagram-decoder.ts';
import { Recording, recorded, recordingHead } from '../../../bin/monitor/recording.ts';
import { screenLines } from '../../../bin/monitor/screen.ts';
import { View } from '../../../bin/monitor/view.ts';
import { colorsFor } from '../../../bin/output/table.ts';
import { GROUP_BASE, GROUP_PORT } from '../../../discovery/group.ts';
import { MDNS_ADDRESS, MDNS_PORT } from '../../../discovery/mdns-socket.ts';
import { codeOf } from '../../../lib/errors.ts';
import { MARK } from '../../../peer/user-data/mark-records.ts';
import { keysOf, Talker } from '../../fixtures/faults/talker.ts';
import { run } from '../../fixtures/command.ts';

const BEGIN = Date.UTC(2026, 2, 5, 20);
const members = { from: '10.99.0.1', fromPort: 4_000, to: GROUP_BASE, toPort: GROUP_PORT };
const datagrams: readonly Datagram[] = [
  new Uint8Array(),
  Buffer.from('odd'),
  new Talker().beat(),
  new Uint8Array(9_000),
].map((bytes, i) => ({
  ...members,
  at: BEGIN + i * 250.125,
  bytes,
}));
const plain = (all: Iterable<Datagram>): unknown =>
  [...all].map(({ bytes, ...rest }) => ({ ...rest, bytes: Buffer.from(bytes).toString('hex') }));

t.test('a recording gives back what was heard', async (t) => {
  const path = join(t.testdir(), 'a.pcapng');
  const recording = new Recording(path);
  for (const one of datagrams) recording.add(one);
  await recording.close();
  t.same(plain(readCapture(path)), plain(datagrams));
  const refused = new Recording(join(t.testdirName, 'nowhere', 'a.pcapng'));
  await t.rejects(refused.failed, { code: 'BAD_FILE', message: /cannot write .*nowhere/ });
});

/** Swaps the bytes of 32-bit and 16-bit numbers, to write a file as a machine of the other byte order does. */
interface Order {
  readonly u16: (value: number) => Buffer;
  readonly u32: (value: number) => Buffer;
}
const numbers = (isBig: boolean): Order => {
  const of = (bytes: number) => (value: number) => {
    const buffer = Buffer.alloc(bytes);
    if (isBig) buffer.writeUIntBE(value, 0, bytes);
    else buffer.writeUIntLE(value, 0, bytes);
    return buffer;
  };
  return { u16: of(2), u32: of(4) };
};

/** The IP packet in a recording of ours. */
const packetOf = (datagram: Datagram): Buffer => recorded(datagram).subarray(28, 28 + 28 + datagram.bytes.byteLength);
/** Frames as they come on links of these types. */
const LINKS: readonly (readonly [link: number, head: string])[] = [
  [101, ''],
  [1, `${'00'.repeat(12)}0800`],
  [1, `${'00'.repeat(12)}8100000508 00`.replace(' ', '')],
  [113, `${'00'.repeat(14)}0800`],
  [276, `0800${'00'.repeat(18)}`],
  [0, '02000000'],
];

t.test('captures of Wireshark and tcpdump are read, of both byte orders and all usual links', async (t) => {
  const path = join(t.testdir(), 'capture');
  const [, , one] = datagrams as [Datagram, Datagram, Datagram];
  for (const isBig of [false, true]) {
    const { u16, u32 } = numbers(isBig);
    const block = (type: number, body: Buffer): Buffer => {
      const length = u32(12 + Math.ceil(body.length / 4) * 4);
      return Buffer.concat([u32(type), length, body, Buffer.alloc(-body.length & 3), length]);
    };
    for (const [link, head] of LINKS) {
      const frame = Buffer.concat([Buffer.from(head, 'hex'), packetOf(one)]);
      const size = [u32(frame.length), u32(frame.length)];
      // Wireshark counts in nanoseconds, which an option of the interface says.
      const resolution = Buffer.concat([u16(9), u16(1), Buffer.from([9, 0, 0, 0]), u32(0)]);
      const time = BigInt(Math.round(one.at * 1_000)) * 1_000n;
      const stamp = [u32(Number(time >> 32n)), u32(Number(time & 0xffff_ffffn))];
      const section = Buffer.concat([u32(0x1a2b3c4d), u16(1), u16(0), Buffer.alloc(8, 0xff)]);
      const device = Buffer.concat([u16(link), u16(0), u32(0), resolution]);
      const unknown = block(5, Buffer.alloc(20));
      const packet = Buffer.concat([u32(0), ...stamp, ...size, frame]);
      writeFileSync(path, Buffer.concat([block(0x0a0d0d0a, section), block(1, device), unknown, block(6, packet)]));
      t.same(plain(readCapture(path)), plain([one]), `pcapng of link ${link}, big-endian: ${isBig}`);

      const seconds = Math.floor(one.at / 1_000);
      const micros = Math.round((one.at % 1_000) * 1_000);
      const classic = [
        u32(0xa1b2c3d4),
        u16(2),
        u16(4),
        u32(0),
        u32(0),
        u32(65_535),
        u32(link),
        u32(seconds),
        u32(micros),
        ...size,
        frame,
      ];
      writeFileSync(path, Buffer.concat(classic));
      t.same(plain(readCapture(path)), plain([one]), `pcap of link ${link}, big-endian: ${isBig}`);
    }
  }
});

t.test('any other file gets one clear line', async (t) => {
  const path = join(t.testdir({ text: 'a text\n', empty: '' }), 'text');
  const reads = (file: string) => (): unknown => [...readCapture(file)];
  t.throws(reads(path), { code: 'BAD_FILE', message: /cannot replay .*: not a capture file/ });
  t.throws(reads(join(path, '../empty')), { code: 'BAD_FILE', message: /not a capture file/ });
  t.throws(reads(join(path, '../none')), { code: 'BAD_FILE', message: /ENOENT/ });
  const { code, stdout, stderr } = await run('monitor', '--replay', path, '--data', t.testdirName);
  t.match({ code, stdout, lines: stderr.split('\n').length }, { code: 1, stdout: '', lines: 2 });
});

t.test('a recording shows the same lines again in a pipe, at once', async (t) => {
  const path = join(t.testdir(), 'a.pcapng');
  const talker = new Talker();
  const hour = Array.from({ length: 3_600 }, (_, i) =>
    recorded({ ...members, at: BEGIN + i * 1_000, bytes: talker.beat() }),
  );
  writeFileSync(path, Buffer.concat([recordingHead(), ...hour]));
  const { code, stdout } = await run('monitor', '--replay', path, '--json', '--data', t.testdirName);
  const lines = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  t.equal(code, 0);
  t.equal(lines.length, 3_600);
  t.match(lines.at(-1), { at: BEGIN + 3_599_000, peer: talker.peer, kind: 'beat', counter: 3_600 });
});

const listener = (): TrafficLog =>
  new TrafficLog({
    reader: new DatagramDecoder({ keys: keysOf(), group: { host: GROUP_BASE, port: GROUP_PORT } }),
    names: new MachineNames(),
    isWanted: () => true,
  });

/** Some bytes of a text set to others, and its end cut off. */
const damaged = (bytes: Buffer): fc.Arbitrary<Buffer> =>
  fc
    .tuple(fc.array(fc.tuple(fc.nat(bytes.length - 1), fc.nat(255)), { maxLength: 8 }), fc.nat(bytes.length))
    .map(([changes, length]) => {
      const copy = Buffer.from(bytes);
      for (const [at, byte] of changes) copy[at] = byte;
      return copy.subarray(0, length);
    });

t.test('no datagram ends the monitor, and what it shows of one is text', async (t) => {
  const heard = listener();
  const view = new View(heard, { all: true });
  const talker = new Talker();
  const name = 'attic-cccccccc._spotify-peer._tcp.local';
  const dns = encode({
    type: 'response',
    answers: [
      { type: 'SRV', name, data: { port: 1, target: 'a.local' } },
      { type: 'TXT', name, data: ['id=x'] },
    ],
  });
  const inside = fc.uint8Array({ maxLength: 300 }).map((payload) => talker.seal(payload));
  const bytes = fc.oneof(fc.uint8Array({ maxLength: 1_200 }), inside, damaged(talker.beat()), damaged(dns));
  await fc.assert(
    fc.property(bytes, fc.boolean(), (bytes, isNames) => {
      const where = isNames ? { to: MDNS_ADDRESS, toPort: MDNS_PORT } : {};
      const entry = heard.hear({ ...members, ...where, at: BEGIN, bytes });
      if (!entry) return false;
      JSON.parse(jsonLine(entry, 0));
      const lines = linesFor(heard.names.of, { copies: true })(entry, 0);
      return !/[\x00-\x09\x0b-\x1f\x7f-\x9f]/.test(lines) && lines.split('\n').length === 2;
    }),
    { numRuns: 1_000 },
  );
  const lines = screenLines(heard, view, {
    width: 80,
    height: 24,
    colors: colorsFor({}),
    now: BEGIN,
    title: '',
    status: '',
  });
  t.notMatch(lines.join(''), /[\x00-\x1f\x7f-\x9f]/);
});

t.test('no file ends the monitor but with one clear line', async (t) => {
  const path = join(t.testdir(), 'damaged');
  const whole = Buffer.concat([recordingHead(), ...datagrams.slice(0, 3).map(recorded)]);
  await fc.assert(
    fc.property(
      fc.oneof({ weight: 5, arbitrary: damaged(whole) }, { weight: 1, arbitrary: fc.uint8Array({ maxLength: 200 }) }),
      (bytes) => {
        writeFileSync(path, bytes);
        try {
          return [...readCapture(path)].length <= 3;
        } catch (error) {
          return (
            codeOf(error) === 'BAD_FILE' &&
            /not a capture file|corrupt at byte|unsupported link type/.test(String(error))
          );
        }
      },
    ),
    { numRuns: 300 },
  );
  t.pass('each of them');
});

t.test('a flood of strangers, operations and names fills no memory', async (t) => {
  const heard = listener();
  const reasons = new Set<string>();
  for (let i = 0; i < 1_100; i++) {
    const talker = new Talker();
    const from = `10.${i >> 16}.${(i >> 8) & 255}.${i & 255}`;
    const txt = encode({
      type: 'response',
      answers: [
        {
          type: 'TXT',
          name: `n-${talker.peer.slice(0, 8)}._spotify-peer._tcp.local`,
          ttl: 10,
          data: [`id=${talker.peer}`],
        },
      ],
    });
    heard.hear({ ...members, from, at: BEGIN + i, bytes: talker.beat() });
    heard.hear({
      ...members,
      from,
      at: BEGIN + i,
      bytes: talker.operation(i + 1, 'star/a/song/b', MARK.encode({ number: 0, rest: [] })),
    });
    heard.hear({ ...members, from, at: BEGIN + i, bytes: Buffer.from('?') });
    heard.hear({ ...members, from, to: MDNS_ADDRESS, toPort: MDNS_PORT, at: BEGIN + i, bytes: txt });
    reasons.add(heard.names.of(talker.peer));
  }
  const { everything, messages, elections, arrivals, rejections } = heard.lists();
  t.same(
    [everything, messages, arrivals, rejections, heard.machines.all].map(({ length }) => length),
    [2_000, 2_000, 200, 200, 256],
  );
  t.equal(elections.length, 0);
  t.same(reasons, new Set(['n']));
});
