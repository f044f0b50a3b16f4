// Measures the link to each machine that answers: packet loss, round trips, the datagram sizes that get through, and
// whether its multicasts arrive.
import type { ProbeAnswer } from '../../lib/protocol/probe-messages.ts';
import { type Millis, sleep, systemClock } from '../../lib/time.ts';
import { type ProbedMachine, type Size, SIZES } from './probed-machine.ts';
import { type Prober, SETTLE_MS } from './prober.ts';

const PROBE_ROUNDS = 20;
const ROUND_EVERY_MS: Millis = 45;
/** Even at 50% loss, these retries and the first four large probes are all lost only once in 65,000 times. */
const LARGE_RETRIES = 12;
/** Multicast replies from every machine of a large house at once would fill its Wi-Fi. */
const MULTICAST_REPLIERS_MAX = 12;

type ExtraProbe = { readonly size: Size } | { readonly answer: ProbeAnswer };

/** Each round sends a small probe, and the next of these: a probe of each size, then one for each group's reply. */
const EXTRA_PROBES: readonly ExtraProbe[] = [
  ...SIZES.map((size) => ({ size })),
  { answer: 'members' },
  { answer: 'checks' },
];

export async function measureLinks(prober: Prober, machines: readonly ProbedMachine[]): Promise<void> {
  const reached = machines.filter(({ answers }) => answers);
  if (reached.length === 0) return;

  for (let round = 0; round < PROBE_ROUNDS; round += 1) {
    const extraProbe = EXTRA_PROBES[round % EXTRA_PROBES.length] as ExtraProbe;
    for (const [index, machine] of reached.entries()) {
      prober.ask(machine);
      const mayReplyByMulticast = index < MULTICAST_REPLIERS_MAX && !machine.isDistant;
      if ('size' in extraProbe || mayReplyByMulticast) prober.ask(machine, extraProbe);
    }
    await sleep(systemClock, ROUND_EVERY_MS);
  }

  // Answers that are still crossing a slow link must not count as lost.
  const slowestMs = Math.max(0, ...reached.flatMap(({ isDistant, roundTripsMs }) => (isDistant ? roundTripsMs : [])));
  await sleep(systemClock, SETTLE_MS + slowestMs);
  await retryLargeProbes(prober, reached);
}

/** A weak connection can lose all of the first few large probes by chance, which would look like a small MTU. */
async function retryLargeProbes(prober: Prober, machines: readonly ProbedMachine[]): Promise<void> {
  const unanswered = (): ProbedMachine[] =>
    machines.filter(({ questions, sizes }) => questions.arrived > 0 && sizes[1_232].arrived === 0);
  for (let i = 0; i < LARGE_RETRIES && unanswered().length > 0; i += 1) {
    for (const machine of unanswered()) prober.ask(machine, { size: 1_232 });
    await sleep(systemClock, ROUND_EVERY_MS);
  }
}
