// Describes how songs sound, in a process of its own at the lowest priority. The process starts with the first song and
// ends soon after the last, because an idle one costs 100 MB.
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { constants, setPriority } from 'node:os';
import { fileURLToPath } from 'node:url';
import { PeerError } from '../../lib/errors.ts';
import type { Millis } from '../../lib/time.ts';
import type { AnalysisStage, SoundAnswer, SoundFile, SoundReply } from './messages.ts';

export type { SoundAnswer, SoundFile } from './messages.ts';

const IDLE_MS: Millis = 5_000;
/** Time without a word. A piece takes 10 ms, or seconds where others need the processor. */
const HANG_MS: Millis = 30_000;
/** A decoder that runs away ends its process at this heap. */
const HEAP_MIB_MAX = 256;
/** A process that waits for a dead disk ends when the disk answers. Nobody waits for that. */
const CLOSE_MS: Millis = 1_000;

const BLAMES = {
  starting: 'cannot be analysed: the analysis process failed to start',
  reading: 'cannot be read: the disk is not responding',
};

export class SoundReader {
  readonly #script: URL;
  readonly #idleMs: Millis;
  readonly #hangMs: Millis;
  #child: ChildProcess | undefined;
  #idleTimer: NodeJS.Timeout | undefined;
  #lastAnswer: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  /** Tests replace these. @param options.script what the process runs */
  constructor(options: { readonly script?: URL; readonly idleMs?: Millis; readonly hangMs?: Millis } = {}) {
    this.#script = options.script ?? new URL('./sound-process.js', import.meta.url);
    this.#idleMs = options.idleMs ?? IDLE_MS;
    this.#hangMs = options.hangMs ?? HANG_MS;
  }

  /** Process id while there is a process. */
  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Songs wait for each other. For two at a time, make two readers.
   *  @throws PeerError where the song is not to blame: another try may succeed */
  describe(file: SoundFile): Promise<SoundAnswer> {
    const answer = this.#lastAnswer.then(() => this.#ask(file));
    this.#lastAnswer = answer.catch(() => undefined);
    return answer;
  }

  /** Ends the process. Songs that wait are refused with CANCELLED. */
  async close(): Promise<void> {
    this.#isClosed = true;
    const child = this.#child;
    this.#end();
    if (child?.pid === undefined) return;
    // Whoever waits for its end stays alive until then.
    child.ref();
    await once(child, 'close', { signal: AbortSignal.timeout(CLOSE_MS) }).catch(() => undefined);
    child.unref();
  }

  #ask(file: SoundFile): Promise<SoundAnswer> {
    if (this.#isClosed) throw new PeerError('CANCELLED', 'audio analysis has stopped');
    clearTimeout(this.#idleTimer);
    const child = (this.#child ??= this.#start());
    return new Promise<SoundAnswer>((resolve, reject) => {
      let doing: AnalysisStage | 'starting' = 'starting';
      const settle = (): void => {
        clearTimeout(hang);
        child.removeAllListeners('message').off('close', onEnd);
        // A process with work keeps the program alive, an idle one does not.
        child.unref();
        child.channel?.unref();
        this.#idleTimer = setTimeout(() => this.#end(), this.#idleMs).unref();
      };
      const onEnd = (): void => {
        settle();
        if (this.#isClosed) reject(new PeerError('CANCELLED', 'the analysis of the song did not finish'));
        else if (doing === 'decoding') resolve({ kind: 'silent' });
        else reject(new PeerError('UNREADABLE', BLAMES[doing]));
      };
      const hang = setTimeout(() => {
        this.#end();
        onEnd();
      }, this.#hangMs);
      child.on('close', onEnd);
      child.on('message', (reply: SoundReply) => {
        hang.refresh();
        if (reply.kind === 'progress') {
          doing = reply.doing;
          return;
        }
        settle();
        if (reply.kind === 'failed') reject(new PeerError(reply.code, reply.reason));
        else resolve(reply);
      });
      child.ref();
      child.channel?.ref();
      child.send(file, () => {});
    });
  }

  #start(): ChildProcess {
    const child = fork(fileURLToPath(this.#script), {
      execArgv: [`--max-old-space-size=${HEAP_MIB_MAX}`],
      // Options of the program may open a port for a debugger.
      env: { ...process.env, NODE_OPTIONS: '' },
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    // 'close' follows an error too.
    child.on('error', () => {});
    child.on('close', () => {
      if (this.#child === child) this.#child = undefined;
    });
    try {
      if (child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW);
    } catch {
      // It runs at our priority.
    }
    return child;
  }

  /** The next song gets another process. */
  #end(): void {
    clearTimeout(this.#idleTimer);
    this.#child?.kill('SIGKILL');
    this.#child = undefined;
  }
}
