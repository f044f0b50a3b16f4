// A sound card with several loudspeakers, of which one recording holds all, sample by sample: a PulseAudio of its own
// with a silent sink. Programs reach it from every host of a lab.
import { type ChildProcess, type ChildProcessByStdio, execFileSync, spawn, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { setPriority } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { until } from './until.ts';

export const RATE = 44_100;
const CHANNELS = ['front-left', 'front-right'] as const;
/** Samples are played and recorded in blocks of whole microseconds. With others, the card would run too fast. */
const BLOCK_MS = 10;
/** Span in which the clock of the card does not drift. */
const STEADY_SAMPLES = 2 * RATE;

/** Sound of all loudspeakers. */
export class Recording {
  /** Samples of each loudspeaker. */
  readonly speakers: readonly Float32Array[];
  readonly #arrivals: readonly Arrival[];

  constructor(speakers: readonly Float32Array[], arrivals: readonly Arrival[]) {
    this.speakers = speakers;
    this.#arrivals = arrivals;
  }

  /** Time by `Date.now()` at which a sample was heard. A block arrives when it begins to be heard, or later. The
   *  quickest of those around the sample tells the time. */
  timeOf(sample: number): number {
    const near = this.#arrivals.filter((arrival) => Math.abs(arrival.sample - sample) < STEADY_SAMPLES);
    return Math.min(...near.map((arrival) => arrival.at + ((sample - arrival.sample) * 1000) / RATE));
  }

  /** Number of the sample that was heard at a time. */
  sampleAt(time: number): number {
    const near = this.#arrivals.find(({ at }) => at >= time) ?? { at: time, sample: 0 };
    return Math.round(near.sample + ((time - this.timeOf(near.sample)) * RATE) / 1000);
  }
}

/** A block of the recording that begins with this sample. */
interface Arrival {
  readonly sample: number;
  readonly at: number;
}

export class SoundCard {
  readonly #env: NodeJS.ProcessEnv;
  readonly #daemon: ChildProcess;
  readonly #server: string;

  private constructor(folder: string) {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    this.#server = `unix:${join(folder, 'native')}`;
    const nowhere = `unix:path=${join(folder, 'none')}`;
    this.#env = {
      PATH: process.env['PATH'],
      HOME: folder,
      XDG_RUNTIME_DIR: folder,
      XDG_CONFIG_HOME: folder,
      PULSE_RUNTIME_PATH: folder,
      PULSE_STATE_PATH: folder,
      DBUS_SYSTEM_BUS_ADDRESS: nowhere,
      DBUS_SESSION_BUS_ADDRESS: nowhere,
    };
    const card = `sink_name=card rate=${RATE} format=float32le channels=${CHANNELS.length} norewinds=1`;
    const modules = [
      `module-native-protocol-unix socket=${join(folder, 'native')} auth-anonymous=1 auth-cookie-enabled=0`,
      `module-null-sink ${card} channel_map=${CHANNELS.join()}`,
      ...CHANNELS.map((name, i) => {
        const channel = `channels=1 channel_map=mono master_channel_map=${name} remix=no`;
        return `module-remap-sink sink_name=speaker${i} master=card ${channel}`;
      }),
    ];
    const options = ['-n', '--daemonize=no', '--use-pid-file=no', '--exit-idle-time=-1', '--disable-shm=yes'];
    const argv = [...options, '--realtime=yes', '--log-level=1', ...modules.flatMap((module) => ['-L', module])];
    this.#daemon = spawn('pulseaudio', argv, { env: this.#env, stdio: ['ignore', 'inherit', 'inherit'] });
  }

  static async start(folder: string): Promise<SoundCard> {
    const card = new SoundCard(folder);
    const look = async (): Promise<number | null> =>
      spawnSync('pactl', ['--server', card.#server, 'info'], { env: card.#env }).status;
    await until('the sound card is there', look, (status) => status === 0);
    return card;
  }

  /** Environment in which programs play on a loudspeaker. */
  speaker(number: number): NodeJS.ProcessEnv {
    return { ...this.#env, PULSE_SERVER: this.#server, PULSE_SINK: `speaker${number}` };
  }

  /** The environment in which a program plays in stereo. */
  stereo(): NodeJS.ProcessEnv {
    return { ...this.#env, PULSE_SERVER: this.#server, PULSE_SINK: 'card' };
  }

  /** Starts a process that prints what the card plays, as interleaved 16-bit samples. */
  monitor(): ChildProcessByStdio<null, Readable, null> {
    const format = [
      '--format=s16le',
      `--rate=${RATE}`,
      `--channels=${CHANNELS.length}`,
      '--raw',
      `--latency-msec=${BLOCK_MS}`,
    ];
    const argv = ['--server', this.#server, '--device=card.monitor', `--channel-map=${CHANNELS.join()}`, ...format];
    return spawn('parec', argv, { env: this.#env, stdio: ['ignore', 'pipe', 'inherit'] });
  }

  /** Begins to record. @returns a function that ends it */
  async record(): Promise<() => Recording> {
    const recorder = this.monitor();
    const parts: Buffer[] = [];
    const frame = 2 * CHANNELS.length;
    const arrivals: Arrival[] = [];
    let bytes = 0;
    await new Promise<void>((resolve) => {
      recorder.stdout.on('data', (part: Buffer) => {
        arrivals.push({ sample: bytes / frame, at: performance.timeOrigin + performance.now() });
        parts.push(part);
        bytes += part.byteLength;
        resolve();
      });
    });
    return () => {
      recorder.kill('SIGKILL');
      const all = Buffer.concat(parts);
      const length = Math.floor(bytes / frame);
      const speakers = CHANNELS.map((_, channel) =>
        Float32Array.from({ length }, (_, i) => all.readInt16LE(i * frame + 2 * channel) / 32_768),
      );
      return new Recording(speakers, arrivals);
    };
  }

  stop(): void {
    this.#daemon.kill('SIGKILL');
  }
}

/** Threads that browsers and music players make sound with. */
const SOUND_THREADS = /audio|pulse|threaded-ml|snapclient/i;

/** Gives all processes of this lab precedence over other work of the machine, and threads that make sound the priority
 *  that they have on a desktop. Without that, a busy machine stutters. */
export function hurry(): void {
  for (const pid of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
    try {
      for (const thread of readdirSync(`/proc/${pid}/task`)) {
        const isSound = SOUND_THREADS.test(readFileSync(`/proc/${pid}/task/${thread}/comm`, 'utf8'));
        if (isSound) execFileSync('chrt', ['--fifo', '--pid', '5', thread], { stdio: 'ignore' });
        else setPriority(Number(thread), -15);
      }
    } catch {
      // The process has ended, or belongs to another user.
    }
  }
}
