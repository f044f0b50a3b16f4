// Runs a demo computer as a child process, so that it can be killed to simulate a crash.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { DemoControl } from '../../lib/api/demo.ts';
import { PeerError } from '../../lib/errors.ts';
import { Client } from '../client.ts';
import type { Machine } from './albums.ts';
import { answerRequests, DEMO_VARIABLE } from './channel.ts';
import type { Crashable } from './crashes.ts';
import type { DemoEvent } from './failover.ts';

interface DemoComputerOptions {
  readonly folder: string;
  readonly network: string;
  readonly control: () => DemoControl;
  readonly onEvent: (event: DemoEvent) => void;
}

export class DemoComputer implements Crashable {
  readonly name: Machine;
  readonly music: string;
  readonly data: string;
  /** `id` and `http` are empty until the first start. */
  id = '';
  http = '';
  readonly #options: DemoComputerOptions;
  #child: ChildProcess | undefined;
  #hasEnded = false;

  constructor(name: Machine, options: DemoComputerOptions) {
    this.name = name;
    this.music = join(options.folder, `${name}-music`);
    this.data = join(options.folder, name);
    this.#options = options;
  }

  get isOn(): boolean {
    return this.#child?.exitCode === null && this.#child.signalCode === null;
  }

  async start(): Promise<void> {
    if (this.#hasEnded) throw new PeerError('CLOSED', 'the demo has ended');

    const { network, control, onEvent } = this.#options;
    // A restarted computer reuses its port, so that the pages it served can be reloaded.
    const http = this.http ? new URL(this.http).port : '0';
    const options = Object.entries({ data: this.data, name: this.name, network, port: '0', http });
    const args = ['start', this.music, ...options.flatMap(([option, value]) => [`--${option}`, value]), '--json'];

    const child = spawn(process.execPath, [process.argv[1] as string, ...args], {
      env: { ...process.env, SPOTIFY_PEER_SIMULATED_COMPUTER: '1', [DEMO_VARIABLE]: '1' },
      stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
      // Ctrl-C only reaches the demo, which then stops its computers cleanly.
      detached: true,
    });
    this.#child = child;
    answerRequests(child, control);

    const lines = createInterface({ input: child.stdout as Readable });
    await new Promise<void>((resolve, reject) => {
      lines.on('close', () => reject(new PeerError('NO_PEER', `the demo computer '${this.name}' failed to start`)));
      lines.on('line', (line) => {
        // A crash may leave half a line.
        if (child.killed) return;
        const event = JSON.parse(line) as DemoEvent;
        onEvent(event);
        if (event.event !== 'ready') return;
        [this.id, this.http] = [event.peer, event.http];
        resolve();
      });
    });
  }

  /** Kills the process, so that it can't announce that it is leaving or hand over its roles. */
  crash(): Promise<void> {
    this.#options.onEvent({ event: 'crash', name: this.name });
    return this.#kill('SIGKILL');
  }

  /** Shuts the computer down cleanly and prevents it from being restarted. */
  end(): Promise<void> {
    this.#hasEnded = true;
    return this.#kill('SIGTERM');
  }

  async canSpare(peer: string): Promise<boolean> {
    const { vanishing } = await (await Client.local(this.data)).api('GET /api/safe', { query: { peer } });
    return vanishing?.total === 0 && !vanishing.scanning;
  }

  async #kill(signal: NodeJS.Signals): Promise<void> {
    if (!this.#child || !this.isOn) return;
    const exit = once(this.#child, 'exit');
    this.#child.kill(signal);
    await exit;
  }
}
