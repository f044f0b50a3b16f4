// Since when nothing has happened to a machine, and to the way between two: what a bound on time is counted from. It looks at the
// world now and then, as a person at a dashboard would.
import type { Millis } from '../../lib/time.ts';
import type { CoordinatingPeer } from './coordinating-peer.ts';
import type { Host } from './peer.ts';
import type { World } from './world.ts';

type Place = World<CoordinatingPeer>;

const LOOK_EVERY_MS: Millis = 50;

function stateOf({ machines, network }: Place, host: Host): string {
  const { peer, isPaused, isStopping, pauses, boots } = machines[host] as Place['machines'][number];
  return `${peer !== null} ${isPaused} ${isStopping} ${pauses} ${boots} ${network.datagrams.isStormy(host)}`;
}

/** While the switch has forgotten a host's join, that host only hears those that have begun to send to it by unicast. */
function isHeard({ machines, network }: Place, from: Host, to: Host): boolean {
  if (!network.paths.isOpen(from, to)) return false;
  if (!network.datagrams.isJoinForgotten(to)) return true;

  const [sender, receiver] = [machines[from]?.peer, machines[to]?.peer];
  return !sender || !receiver || sender.sendsUnicastTo(receiver);
}

export class Stability {
  readonly #machines: { state: string; since: Millis }[] = [];
  readonly #ways = new Map<number, { open: boolean; since: Millis }>();
  #lookedAt: Millis = Number.NEGATIVE_INFINITY;

  /** @returns whether it was time to look */
  look(world: Place): boolean {
    const { now } = world.scheduler;
    if (now - this.#lookedAt < LOOK_EVERY_MS) return false;
    this.#lookedAt = now;
    for (const host of world.machines.keys()) {
      const state = stateOf(world, host);
      const known = this.#machines[host];
      if (known?.state !== state) this.#machines[host] = { state, since: now };
      for (let other = 0; other < host; other++) {
        const open = isHeard(world, host, other) && isHeard(world, other, host);
        const name = host * world.machines.length + other;
        if (this.#ways.get(name)?.open !== open) this.#ways.set(name, { open, since: now });
      }
    }
    return true;
  }

  /** Since when this machine has run without a break; Infinity where it has just begun, or ended. */
  machineSince(host: Host, world: Place): Millis {
    const known = this.#machines[host];
    return known?.state === stateOf(world, host) ? known.since : Number.POSITIVE_INFINITY;
  }

  /** Since when two machines hear each other, or do not. */
  wayBetween(one: Host, other: Host, machines: number): { readonly open: boolean; readonly since: Millis } {
    return this.#ways.get(Math.max(one, other) * machines + Math.min(one, other)) ?? { open: false, since: Number.POSITIVE_INFINITY };
  }
}
