// Findings of `doctor` from evidence alone. Real faults in a real network are in test/lab/scenarios/doctor.ts.
import * as fc from 'fast-check';
import pc from 'picocolors';
import t from 'tap';
import { multicastBlocked, nobodyAnswers } from '../../../peer/doctor/faults-between.ts';
import { kindOfInterface } from '../../../discovery/interface-kind.ts';
import type { Interface } from '../../../discovery/interfaces.ts';
import { socketDropsIn } from '../../../discovery/kernel-drops.ts';
import { ipv6OnlyLans } from '../../../discovery/subnets.ts';
import { type PeerId, randomId } from '../../../lib/ids.ts';
import { PROBES_ALOUD_PER_SECOND_MAX, PROBES_PER_SECOND_MAX } from '../../../lib/limits.ts';
import { encodeMessage } from '../../../lib/protocol/messages.ts';
import { type Probe, PROBE_ANSWERS } from '../../../lib/protocol/probe-messages.ts';
import { systemClock } from '../../../lib/time.ts';
import type { Examination } from '../../../peer/doctor/examine.ts';
import type { Evidence } from '../../../peer/doctor/evidence.ts';
import type { FindingId } from '../../../peer/doctor/finding-ids.ts';
import { type Finding, findingsOf } from '../../../peer/doctor/findings.ts';
import { findingLines, healthLines, meshTable } from '../../../bin/output/doctor.ts';
import { locate } from '../../../peer/doctor/locate.ts';
import { meshRow } from '../../../peer/doctor/mesh.ts';
import { peersOnThisComputer } from '../../../peer/doctor/peers-here.ts';
import { jitterOf, ProbedMachine, median, percentLost } from '../../../peer/doctor/probed-machine.ts';
import { SelfCheck } from '../../../peer/doctor/self-check.ts';
import { neighboursIn, sampleHosts } from '../../../peer/doctor/this-computer.ts';
import { ProbeAnswers } from '../../../peer/transport/probe-answers.ts';

const wifi: Interface = { name: 'wlan0', address: '192.168.1.5', netmask: '255.255.255.0', loopback: false };
const CALLS = 12;
const PLAIN = { width: 100, colors: pc.createColors(false) };

/** Datagrams that arrive, of ten of each kind; of calls, of twelve. */
interface Arriving {
  readonly calls?: number | undefined;
  readonly multicasts?: number;
  readonly newGroup?: number;
  readonly questions?: number;
  readonly large?: number;
  readonly fragmented?: number;
}

/** A machine that hears us and is heard, but for what a test takes away. */
function machine(arriving: Arriving = {}, facts: Partial<Pick<ProbedMachine, 'version'>> = {}): ProbedMachine {
  const seen = Object.assign(new ProbedMachine(randomId<PeerId>()), { name: 'kitchen' }, facts);
  const { calls = CALLS, multicasts = 10, newGroup = 10, questions = 10, large = 10, fragmented = 10 } = arriving;
  seen.answersAt = { host: '192.168.1.20', port: 17_784 };
  seen.callsHeard = 'calls' in arriving ? arriving.calls : calls;
  seen.beats = multicasts > 0 ? 3 : 0;
  Object.assign(seen.multicastReplies.members, { sent: 10, arrived: multicasts });
  Object.assign(seen.multicastReplies.checks, { sent: 10, arrived: newGroup });
  Object.assign(seen.questions, { sent: 10, arrived: questions });
  Object.assign(seen.sizes[1_232], { sent: 10, arrived: large });
  Object.assign(seen.sizes[4_000], { sent: 10, arrived: fragmented });
  return seen;
}

const healthy: Evidence = {
  platform: 'linux',
  inside: undefined,
  interfaces: [wifi],
  portsTaken: [],
  wrongRoutes: [],
  dropped: 0,
  firewall: undefined,
  blocked: [],
  calls: CALLS,
  echoes: new Map([[wifi.address, CALLS]]),
  sendErrors: new Map(),
  arrived: CALLS,
  machines: [machine()],
  elsewhere: new Set(),
  neighbours: undefined,
  forgottenAfterMs: undefined,
};
const silent = (host: string): ProbedMachine => {
  const seen = new ProbedMachine(randomId<PeerId>());
  seen.name = 'attic';
  seen.knownAt.set(host, { host, port: 17_784 });
  return seen;
};
const blocked: Arriving = { calls: 0, multicasts: 0, newGroup: 0 };
const distant = (seen: ProbedMachine): ProbedMachine => Object.assign(seen, { isDistant: true });
const captured = [{ to: '192.168.1.20', by: 'wg0', insteadOf: 'wlan0' }];
const unreachable = [
  { id: 'ab', name: 'attic', via: 'cd', viaName: 'kitchen', cause: 'no-tunnel-there', tunnel: null },
] as const;
const moved = silent('192.168.1.9');
const quiet = ['192.168.1.9', '192.168.1.30', '192.168.1.31'];
const docker: Interface = { ...wifi, name: 'docker0', address: '172.17.0.1' };
const cable: Interface = { ...wifi, name: 'eth0', address: '192.168.1.6' };
const refused: Partial<Evidence> = {
  sendErrors: new Map([[wifi.address, 'EHOSTUNREACH']]),
  echoes: new Map(),
  machines: [],
};

const cases: readonly (readonly [what: string, id: FindingId | undefined, evidence: Partial<Evidence>])[] = [
  ['a healthy network', undefined, {}],
  ['a Wi-Fi that loses a third of all multicasts', undefined, { machines: [machine({ calls: 8, multicasts: 6 })] }],
  ['a container network beside the Wi-Fi', undefined, { interfaces: [wifi, docker] }],
  ['two interfaces, of which one hears', undefined, { interfaces: [cable, wifi] }],
  ['one machine that is off beside one that is well', undefined, { machines: [machine(), silent('192.168.1.9')] }],
  ['fragments that get lost, which nobody sends', undefined, { machines: [machine({ fragmented: 0 })] }],
  [
    'a machine behind a router that was named',
    undefined,
    {
      interfaces: [{ ...wifi, address: '10.0.0.5' }],
      echoes: new Map([['10.0.0.5', CALLS]]),
      machines: [machine(blocked)],
    },
  ],
  ['a remote machine whose subnet is the same as ours', undefined, { machines: [distant(machine(blocked))] }],
  ['a VPN that takes all traffic abroad', undefined, { machines: [distant(machine(blocked))], wrongRoutes: captured }],
  ["a VPN's kill switch abroad", undefined, { ...refused, machines: [distant(machine(blocked))] }],
  [
    'a VPN that takes the traffic for a neighbour',
    'wrong-interface',
    { machines: [machine(), distant(machine(blocked))], wrongRoutes: captured },
  ],
  [
    'a silent home, seen from a hotel that isolates its guests',
    'nobody-answers',
    { machines: [distant(silent('100.64.0.1'))], neighbours: { addresses: quiet, isAnyReached: false } },
  ],
  ['a member that only others reach', 'unreachable', { unreachable }],
  ['no interface', 'no-network', { interfaces: [], machines: [] }],
  ['only IPv6, beside a container network', 'no-network', { interfaces: [docker], ipv6Only: ['wlan0'], machines: [] }],
  [
    'only IPv6, and a VPN that leads home',
    undefined,
    { interfaces: [docker], ipv6Only: ['wlan0'], machines: [distant(machine())] },
  ],
  [
    'the demo beside a real house',
    undefined,
    { machines: [], isWholeHouseHere: true, elsewhere: new Set([randomId<PeerId>()]) },
  ],
  ['own multicasts that arrive and reach no program', 'host-firewall', { echoes: new Map() }],
  ['no own multicasts, where the system does not count', 'host-firewall', { echoes: new Map(), arrived: undefined }],
  [
    'a VPN that takes the route',
    'wrong-interface',
    { wrongRoutes: [{ to: '192.168.1.20', by: 'tun0', insteadOf: 'wlan0' }] },
  ],
  ['sends that the system refuses', 'send-blocked', { ...refused, arrived: 0 }],
  ['refused sends, where the system does not count', 'send-blocked', { ...refused, arrived: undefined }],
  [
    'refused sends on one of two interfaces',
    undefined,
    { interfaces: [cable, wifi], sendErrors: new Map([[cable.address, 'EPERM']]) },
  ],
  ['a send that failed after others came back', undefined, { sendErrors: new Map([[wifi.address, 'ENOBUFS']]) }],
  ['multicast that does not pass either way', 'multicast-blocked', { machines: [machine(blocked)] }],
  [
    'an older group that is silent, beside a new one',
    'snooping-without-querier',
    { machines: [machine({ calls: 0, multicasts: 0 })] },
  ],
  ['a machine that does not hear this one', 'one-way', { machines: [machine({ calls: 0 })] }],
  ['a machine that is not heard', 'one-way', { machines: [machine({ multicasts: 0, newGroup: 0 })] }],
  [
    'a machine that answers once, and then loses everything',
    'weak-connection',
    { machines: [machine({ questions: 0 })] },
  ],
  ['large datagrams that get lost', 'small-frames', { machines: [machine({ large: 0 })] }],
  [
    'many devices, all out of reach',
    'isolated',
    { machines: [], neighbours: { addresses: quiet, isAnyReached: false } },
  ],
  [
    'a computer without spotify-peer',
    'nobody-answers',
    { machines: [silent('192.168.1.9')], neighbours: { addresses: ['192.168.1.9'], isAnyReached: false } },
  ],
  [
    'a known machine that is off',
    'nobody-answers',
    { machines: [silent('192.168.1.9')], neighbours: { addresses: quiet, isAnyReached: true } },
  ],
  [
    'the same beside the network of a neighbour',
    'nobody-answers',
    { machines: [silent('192.168.1.9')], elsewhere: new Set([randomId<PeerId>()]) },
  ],
  [
    'a known machine that has changed its network',
    'other-network',
    { machines: [moved], elsewhere: new Set([moved.peer]) },
  ],
  [
    'a new machine beside a closed network',
    'other-network',
    { machines: [], elsewhere: new Set([randomId<PeerId>()]) },
  ],
  ['a known machine behind another router', 'other-lan', { machines: [silent('10.0.0.9')] }],
  ['another version', 'other-version', { machines: [machine({}, { version: 99 })] }],
];

for (const [what, id, evidence] of cases) {
  t.test(`${what}: ${id ?? 'nothing to find'}`, async (t) => {
    const findings = findingsOf({ ...healthy, ...evidence });
    t.same(
      findings.map((finding) => finding.id),
      id ? [id] : [],
    );
    for (const { cause, evidence: seen, advice } of findings) {
      for (const text of [cause, seen, advice]) t.match(text, /^\S.*\S$/s, 'says something');
      t.notMatch(findingLines(findings, PLAIN).join('\n'), /undefined|null|NaN/);
    }
  });
}

t.test('only macOS is asked for the Local Network permission', async (t) => {
  const finding = (platform: NodeJS.Platform) => findingsOf({ ...healthy, ...refused, platform })[0];
  t.match(finding('darwin'), { evidence: /wlan0 \(EHOSTUNREACH\)/, advice: /Privacy & Security > Local Network/ });
  t.match(finding('linux'), { advice: /^Allow outgoing UDP/ });
});

t.test('the settings of Windows Firewall are blamed only while nobody is heard', async (t) => {
  const firewall = { firewall: 'windows', line: 'ALLOW' } as const;
  const blockRule = { name: wifi.name, isPublic: false, hasBlockRule: true };
  const first = (evidence: Partial<Evidence>) =>
    findingsOf({ ...healthy, platform: 'win32', firewall, machines: [], ...evidence })[0];
  t.match(first({ blocked: [blockRule] }), {
    id: 'host-firewall',
    evidence: /blocks node\.exe/,
    advice: /^Disable that rule.*\n +ALLOW$/,
  });
  t.match(first({ blocked: [{ ...blockRule, isPublic: true, hasBlockRule: false }] }), {
    evidence: /public network/,
    advice: /-InterfaceAlias 'wlan0' -NetworkCategory Private\n +ALLOW$/,
  });
  t.equal(first({ blocked: [blockRule], machines: [machine()] }), undefined);
  t.match(first({ blocked: [{ ...blockRule, name: docker.name }], interfaces: [wifi, docker] }), {
    id: 'nobody-answers',
  });
});

t.test('what stands beside the cause is told too, and consequences are not', async (t) => {
  const machines = [machine({ ...blocked, questions: 5 })];
  const findings = findingsOf({ ...healthy, machines, echoes: new Map(), portsTaken: [{ port: 5_353, use: 'names' }] });
  t.same(
    findings.map(({ id }) => id),
    ['port-taken', 'host-firewall', 'weak-connection'],
  );
});

t.test('commands stay whole on narrow screens, and names cannot steer a terminal', async (t) => {
  const advice = `A long sentence that has to be broken somewhere.\n    spotify-peer start --join 192.168.1.20 ${'x'.repeat(60)}`;
  const lines = findingLines([{ id: 'one-way', cause: 'attic\u001b[2J is heard.', evidence: 'b', advice }], {
    ...PLAIN,
    width: 40,
  });
  t.ok(lines.some((line) => line.includes(`--join 192.168.1.20 ${'x'.repeat(60)}`)));
  t.ok(lines.filter((line) => !line.includes('--join')).every((line) => line.length <= 40));
  t.notMatch(lines.join(''), /\u001b/);
});

t.test('machines that do not answer are named where nothing else is wrong', async (t) => {
  const rows = [machine(), silent('192.168.1.9')].map((one) => meshRow(one, CALLS));
  t.match(meshTable(rows, PLAIN).join('\n'), /kitchen.*0%[\s\S]*attic.*none/);
  t.match(healthLines(rows, PLAIN)[0], /attic is not responding/);
  t.match(healthLines(rows.slice(0, 1), PLAIN)[0], /^No problems found/);
  t.match(healthLines([], PLAIN)[0], /^No problems found/);
});

t.test('a total loss of multicast is never called healthy, unless the computer is in another location', async (t) => {
  const verdict = (one: ProbedMachine): string => healthLines([meshRow(one, CALLS)], PLAIN).join(' ');
  for (const arriving of [blocked, { calls: 0 }, { multicasts: 0 }])
    t.match(verdict(machine(arriving)), /^This computer can reach kitchen by address, but multicast is not/);
  t.match(verdict(distant(machine(blocked))), /^No problems found/);
});

t.test('a machine is remote only if it is neither heard nor found on the LAN', async (t) => {
  const lan = '192.168.1.20';
  const tunnel = '100.64.0.2';
  const located = async (seen: ProbedMachine, hosts: readonly string[], wasDistant = false): Promise<ProbedMachine> => {
    for (const host of hosts) seen.answeredFrom.set(host, (seen.answersAt = { host, port: 17_784 }));
    await locate(seen, wasDistant, async ({ host }) => (host === tunnel ? 'tunnel' : 'lan'));
    return seen;
  };
  const remote = await located(machine(blocked), [tunnel]);
  t.match(meshRow(remote, CALLS), { distant: true, multicastLossPercent: { there: null, here: null } });
  t.match(await located(machine(blocked), [lan, tunnel]), { isDistant: false, answersAt: { host: lan } });
  t.equal((await located(machine(), [tunnel])).isDistant, false);
  t.equal((await located(silent(tunnel), [])).isDistant, true);
  t.equal((await located(machine(blocked), [lan], true)).isDistant, true, 'the running peer knows of a VPN router');
});

t.test('figures', async (t) => {
  t.equal(percentLost({ sent: 0, arrived: 0 }), null);
  t.equal(percentLost({ sent: 20, arrived: 15 }), 25);
  t.equal(percentLost({ sent: 2, arrived: 3 }), 0, 'a datagram may come twice');
  t.equal(median([]), null);
  t.equal(median([9, 1, 2]), 2);
  t.equal(jitterOf([1]), null);
  t.equal(jitterOf([1, 3, 2]), 1.5);
});

t.test('tables of Linux', async (t) => {
  const udp = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode ref pointer drops
  101: 5053FFEF:4577 00000000:0000 07 00000000:00000000 00:00000000 00000000  1000        0 45210 2 0000000000000000 7
  102: 00000000:4578 00000000:0000 07 00000000:00000000 00:00000000 00000000  1000        0 45211 2 0000000000000000 30
  103: 00000000:14E9 00000000:0000 07 00000000:00000000 00:00000000 00000000  1000        0 45212 2 0000000000000000 500\n`;
  t.same(socketDropsIn(udp.trimEnd()), [
    { port: 17_783, inode: '45210', drops: 7 },
    { port: 17_784, inode: '45211', drops: 30 },
    { port: 5_353, inode: '45212', drops: 500 },
  ]);
  t.same(socketDropsIn(''), []);
  const arp = `IP address       HW type     Flags       HW address            Mask     Device
192.168.1.1      0x1         0x2         aa:bb:cc:00:00:01     *        wlan0
192.168.1.20     0x1         0x2         aa:bb:cc:00:00:02     *        wlan0
172.17.0.2       0x1         0x2         aa:bb:cc:00:00:03     *        docker0
192.168.1.30     0x1         0x0         00:00:00:00:00:00     *        wlan0\n`;
  const routes = 'Iface\tDestination\tGateway\tFlags\nwlan0\t00000000\t0101A8C0\t0003\n';
  t.same(neighboursIn(arp, routes), ['192.168.1.20'], 'neither the router, nor a container, nor who did not answer');
});

t.test('a sample of a network lies in both of its halves, and is never the own address', async (t) => {
  t.same(sampleHosts(wifi), ['192.168.1.1', '192.168.1.254']);
  t.same(sampleHosts({ ...wifi, address: '192.168.1.1' }), ['192.168.1.254']);
  t.same(sampleHosts({ ...wifi, netmask: '255.255.255.255' }), []);
  await fc.assert(
    fc.property(fc.nat(2 ** 32 - 1), fc.integer({ min: 0, max: 32 }), (number, bits) => {
      const text = (value: number): string =>
        [24, 16, 8, 0].map((shift) => Math.floor(value / 2 ** shift) % 256).join('.');
      return !sampleHosts({ ...wifi, address: text(number), netmask: text(2 ** 32 - 2 ** (32 - bits)) }).includes(
        text(number),
      );
    }),
  );
});

t.test('interfaces are known by their names', async (t) => {
  const kinds = [
    'eth0',
    'wlan0',
    'en0',
    'Wi-Fi',
    'tun0',
    'utun3',
    'wg0',
    'tailscale0',
    'docker0',
    'br-1a2b',
    'vEthernet (WSL)',
  ].map((name) => kindOfInterface({ name }));
  t.same(kinds, ['lan', 'lan', 'lan', 'lan', 'vpn', 'vpn', 'vpn', 'vpn', 'inside', 'inside', 'inside']);
});

const probe: Probe = { kind: 'probe', run: 2 ** 31, number: 1, answer: 'sender', padding: new Uint8Array(900) };

t.test('answers to probes count multicasts of each run', async (t) => {
  const answers = new ProbeAnswers();
  const sender = randomId<PeerId>();
  t.equal(answers.answer(sender, probe, 'multicast', 0)?.heard, 1);
  t.equal(answers.answer(sender, probe, 'unicast', 0)?.heard, 1);
  t.equal(answers.answer(sender, { ...probe, run: 2 }, 'multicast', 0)?.heard, 1);
});

t.test('an answer to a probe is never longer than the question', async () => {
  const answers = new ProbeAnswers();
  const sender = randomId<PeerId>();
  let answered = 0;
  await fc.assert(
    fc.property(
      fc.nat(1_100),
      fc.constantFrom('multicast', 'unicast'),
      fc.constantFrom(...PROBE_ANSWERS),
      (bytes, via, answer) => {
        const question = { ...probe, answer, padding: new Uint8Array(bytes) };
        const said = answers.answer(sender, question, via, (answered += 1) * 1_000);
        return (
          (said === undefined && bytes < 10) ||
          (said !== undefined && encodeMessage(said).length <= encodeMessage(question).length)
        );
      },
    ),
  );
});

t.test('whoever asks without end gets a bounded number of answers a second', async (t) => {
  const sender = randomId<PeerId>();
  const count = (answer: Probe['answer']): number => {
    const answers = new ProbeAnswers();
    const asked = Array.from({ length: 1_000 }, () => answers.answer(sender, { ...probe, answer }, 'unicast', 5_100));
    t.ok(answers.answer(sender, probe, 'unicast', 6_000), 'and is answered again in the next second');
    return asked.filter(Boolean).length;
  };
  t.equal(count('sender'), PROBES_PER_SECOND_MAX);
  t.equal(count('members'), PROBES_ALOUD_PER_SECOND_MAX);
});

t.test('a machine that stays alone looks for the cause once, and again after it has met others', async (t) => {
  const finding: Finding = { id: 'multicast-blocked', cause: 'a', evidence: 'b', advice: 'c' };
  const row = { id: randomId<PeerId>(), address: '192.168.1.20:17784', answers: true };
  const mesh = [row, { ...row, id: randomId<PeerId>(), answers: false }] as unknown as Examination['mesh'];
  let now = 0;
  let isApart = true;
  let examined = 0;
  let over = 0;
  const told: unknown[] = [];
  const met: unknown[] = [];
  const check = new SelfCheck({
    clock: { ...systemClock, now: () => now, wall: () => now },
    interfaces: () => [wifi],
    isApart: () => isApart,
    examine: async (interfaces) => ((examined += 1), t.same(interfaces, [wifi]), { findings: [finding], mesh }),
    onFinding: (one) => told.push(one),
    onOver: () => (over += 1),
    onMachine: (peer, address) => met.push([peer, address]),
    onError: (error) => t.fail(String(error)),
  });
  const pass = async (ms: number): Promise<void> => {
    now += ms;
    await check.look();
  };
  await pass(0);
  await pass(5_000);
  t.equal(examined, 0, 'others may still come');
  await pass(10_000);
  await pass(60_000);
  t.equal(examined, 1);
  t.same([told, check.finding], [[finding], finding]);
  t.same(met, [[row.id, { host: '192.168.1.20', port: 17_784 }]], 'whoever answers is called');
  isApart = false;
  await pass(1_000);
  t.same([check.finding, over], [undefined, 1], 'all is well, and pages are told');
  isApart = true;
  await pass(1_000);
  await pass(13_000);
  t.equal(examined, 2);
});

t.test('a machine on its own has no fault, and looks again in another network', async (t) => {
  const told: unknown[] = [];
  let now = 0;
  let interfaces: readonly Interface[] = [{ ...wifi, loopback: true }];
  const nobody: Finding = { id: 'nobody-answers', cause: 'a', evidence: 'b', advice: 'c' };
  const check = new SelfCheck({
    clock: { ...systemClock, now: () => (now += 20_000), wall: () => now },
    interfaces: () => interfaces,
    isApart: () => true,
    examine: async () => ({ findings: [nobody], mesh: [] }),
    onFinding: (one) => told.push(one),
    onOver: () => t.fail('there was no finding'),
    onMachine: () => t.fail('nobody is there'),
    onError: (error) => t.fail(String(error)),
  });
  const lookThrice = async (): Promise<void> => {
    for (let i = 0; i < 3; i += 1) await check.look();
  };
  await lookThrice();
  t.same(told, [], 'without a network there is nothing to look at');
  interfaces = [wifi];
  await lookThrice();
  t.same(told, [undefined], 'the network came late');
  interfaces = [{ ...wifi, address: '10.0.0.7' }];
  await lookThrice();
  t.same(told, [undefined, undefined]);
});

t.test('a computer that finds nobody is told how to get past blocked multicast', async (t) => {
  const advice = nobodyAnswers({ ...healthy, machines: [] })?.advice;
  t.match(advice, /may block multicast.*stop spotify-peer and run:\n +spotify-peer start --join ADDRESS$/);
});

t.test('a container is only blamed if no computer on its network answers', async (t) => {
  const inContainer: Evidence = { ...healthy, inside: 'docker' };
  t.match(multicastBlocked({ ...inContainer, machines: [machine(blocked)] })?.advice, /settings\. Until then/);
  t.match(nobodyAnswers({ ...inContainer, machines: [] })?.advice, /host networking/);
});

t.test('a network with only IPv6 is named as the cause', async (t) => {
  const entry = (cidr: string) => {
    const [address = ''] = cidr.split('/');
    const family = address.includes(':') ? 'IPv6' : 'IPv4';
    return { address, cidr, family, netmask: '255.255.255.0', mac: '02:00:00:00:00:01', internal: false };
  };
  const lansWith = (...cidrs: string[]) =>
    ipv6OnlyLans(() => ({ wlan0: cidrs.map(entry), docker0: [entry('172.17.0.1/16')] }) as never);
  t.same(lansWith('fe80::1/64'), [], 'every interface has a link-local address');
  t.same(lansWith('fd00::5/64', '192.168.1.5/24'), []);
  const ipv6Only = lansWith('fe80::1/64', 'fd00::5/64');
  t.match(findingsOf({ ...healthy, interfaces: [], machines: [], ipv6Only }), [{ cause: /IPv6/, evidence: /wlan0/ }]);
});

t.test('peers on this computer are named, and are neither missing nor in the wrong house', async (t) => {
  const address = { host: '127.0.0.1', port: 20_000 };
  const local = Object.assign(machine(), { answersAt: address });
  const self = randomId<PeerId>();
  const demo = randomId<PeerId>();
  const neighbour = randomId<PeerId>();
  const elsewhere = new Map([
    [demo, { host: address.host, name: 'attic' }],
    [neighbour, { host: '192.0.2.9', name: 'next door' }],
  ]);
  const among = (others: ProbedMachine[], known = [{ peer: local.peer, name: 'kitchen', address }]) =>
    peersOnThisComputer(
      { machines: new Map([local, ...others].map((one) => [one.peer, one])), elsewhere },
      { self, known },
    );

  t.strictSame(among([]), { alsoHere: ['attic', 'kitchen'], elsewhere: new Set([neighbour]), isWholeHouseHere: true });
  t.ok(among([silent(address.host)]).isWholeHouseHere, 'one of them has crashed');
  t.notOk(among([silent('192.0.2.7')]).isWholeHouseHere, 'another computer is missing');
  t.notOk(among([], []).isWholeHouseHere, 'the only peer runs as another user');
});
