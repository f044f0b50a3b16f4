// Holds the gates of the music folders. A disk that is mounted or linked inside one gets its own gate before it is
// first touched, so that it can hang without taking the folder around it along.
// A gate limits the threads that one folder's file calls can block (storage/gate/gate.ts).
import { dirname, resolve } from 'node:path';
import { pathFromBytes, pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { callInPool } from '../../gate/calls.ts';
import type { Gate } from '../../gate/gate.ts';
import { gateOf, type HeldGate, holdGate } from '../../gate/gates.ts';
import { mountOf, mountPoints } from '../../gate/mounts.ts';
import { isBelow } from './is-below.ts';

/** Reads a link through a chosen gate, because a link is not on the disk that it leads to. */
export async function targetOf(link: string, gate: Gate | undefined): Promise<string> {
  const call = { name: 'readlink', args: [pathOnDisk(link), 'buffer'] } as const;
  return resolve(dirname(link), pathFromBytes((await (gate ? gate.run(call) : callInPool(call))) as Buffer));
}

export class FolderGates {
  readonly #held = new Map<string, HeldGate>();
  /** Links to one disk share a gate, or a thousand linked albums could block a thousand threads. */
  readonly #linkedDisks = new Map<string, Gate>();
  readonly #onChange: (folder: string) => void;
  #mounts: ReadonlySet<string> = new Set();
  #isClosed = false;

  /** @param onChange called when a folder has stopped responding, and when it responds again */
  constructor(onChange: (folder: string) => void) {
    this.#onChange = onChange;
  }

  add(folder: string, sameAs?: Gate): Gate | undefined {
    if (this.#isClosed || this.#held.has(folder)) return gateOf(folder);
    const { gate, release } = holdGate(folder, sameAs);
    let wasAway = gate.presence === 'away';
    const stopListening = gate.onChange(() => {
      if (wasAway === (gate.presence === 'away')) return;
      wasAway = !wasAway;
      this.#onChange(folder);
    });
    this.#held.set(folder, {
      gate,
      release() {
        stopListening();
        release();
      },
    });
    return gate;
  }

  addMountsIn(roots: readonly string[]): void {
    this.#mounts = mountPoints();
    for (const mount of this.#mounts) if (roots.some((root) => isBelow(mount, root))) this.add(mount);
  }

  async addLink(link: string): Promise<void> {
    const target = await targetOf(link, gateOf(dirname(link))).catch(() => undefined);
    if (target === undefined) return;
    const disk = mountOf(target, this.#mounts);
    if (disk === mountOf(link, this.#mounts)) return;
    const gate = this.add(link, this.#linkedDisks.get(disk));
    if (gate) this.#linkedDisks.set(disk, gate);
  }

  close(): void {
    this.#isClosed = true;
    for (const { release } of this.#held.values()) release();
  }
}
