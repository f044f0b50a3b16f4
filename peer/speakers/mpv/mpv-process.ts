// Starts and stops the speaker's mpv process, and makes sure that it never outlives the peer, even a killed one.
// On Linux and macOS, mpv inherits one end of a socket pair and quits when that closes. On Windows it listens on a
// named pipe instead, and Node puts it in a job object that Windows terminates along with this process.
import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Duplex, Readable } from 'node:stream';
import { messageOf, PeerError } from '../../../lib/errors.ts';
import { spawn } from '../../../lib/launcher/spawn.ts';
import type { Millis } from '../../../lib/time.ts';
import { connectToMpv, type MpvNews, MpvSocket, placeForSocket } from './mpv-socket.ts';

/** Print errors and nothing else. With `--no-terminal`, mpv would fail without saying why. */
const ERRORS_ONLY = ['--msg-level=all=error', '--input-terminal=no'];
/** mpv reports most failures in two lines: the cause, then the consequence. */
const ERROR_LINES = 2;
/** Generous, for a busy Raspberry Pi that loads mpv from an SD card. */
const START_MS: Millis = 30_000;
/** A broken sound driver can keep mpv from quitting. */
const QUIT_MS: Millis = 1_000;

export interface MpvProcessOptions {
  readonly program: string;
  readonly arguments: readonly string[];
  readonly platform: NodeJS.Platform;
  readonly onNews: (news: MpvNews) => void;
  /** Called if mpv exits after a successful start, other than through `close()`. */
  readonly onExit: (why: string) => void;
}

export interface MpvProcess {
  readonly socket: MpvSocket;
  close(): Promise<void>;
}

/** Resolves once mpv answers commands.
 *  @throws PeerError NO_PLAYER with mpv's own error message */
export async function startMpv({
  program,
  arguments: options,
  platform,
  onNews,
  onExit,
}: MpvProcessOptions): Promise<MpvProcess> {
  const pipe = platform === 'win32' ? await placeForSocket() : undefined;
  const child = spawnMpv(program, options, pipe?.path);
  const exited = new AbortController();
  const ended = reasonForExit(child).then(async (why) => {
    exited.abort();
    await pipe?.remove();
    return why;
  });

  let isHung = false;
  const giveUp = (): void => {
    isHung = true;
    child.kill('SIGKILL');
  };
  const deadline = setTimeout(giveUp, START_MS);

  const stream = pipe ? await connectToMpv(pipe.path, exited.signal) : (child.stdio[3] as Duplex);
  if (!stream && !exited.signal.aborted) giveUp();
  const socket = stream && new MpvSocket(stream, onNews);

  const answered = new Promise<undefined>((resolve) => {
    socket?.send(['get_property', 'pid'], (pid) => pid !== undefined && resolve(undefined));
  });
  const failure = await Promise.race([answered, ended]);
  clearTimeout(deadline);

  if (!socket || failure !== undefined) {
    socket?.close();
    const why = isHung ? 'it did not respond' : failure;
    throw new PeerError('NO_PLAYER', `cannot start ${program}: ${why}; the speaker needs a working mpv 0.33 or newer`);
  }

  return supervise({ child, socket, ended, usesPipe: pipe !== undefined }, onExit);
}

/** @param pipePath the named pipe to listen on. Without one, mpv inherits a socket as descriptor 3. */
function spawnMpv(program: string, options: readonly string[], pipePath: string | undefined): ChildProcess {
  const usesPipe = pipePath !== undefined;
  const ipc = usesPipe ? `--input-ipc-server=${pipePath}` : '--input-ipc-client=fd://3';
  return spawn(program, [...ERRORS_ONLY, ipc, ...options], {
    stdio: usesPipe ? ['ignore', 'pipe', 'pipe'] : ['ignore', 'pipe', 'pipe', 'pipe'],
    env: { ...process.env, no_proxy: '*' }, // the songs are on this machine, which a proxy can't reach
    // Ctrl-C is for the peer, which then closes mpv. On Windows, detaching would take mpv out of the job object.
    detached: !usesPipe,
    windowsHide: true,
  });
}

interface StartedMpv {
  readonly child: ChildProcess;
  readonly socket: MpvSocket;
  /** Resolves with the reason for the exit. */
  readonly ended: Promise<string>;
  readonly usesPipe: boolean;
}

/** Reports an unexpected exit, and provides the means to close mpv. */
function supervise({ child, socket, ended, usesPipe }: StartedMpv, onExit: MpvProcessOptions['onExit']): MpvProcess {
  let isClosed = false;
  void ended.then((why) => isClosed || onExit(why));
  return {
    socket,
    async close() {
      isClosed = true;
      // Disconnecting from a named pipe does not end mpv.
      if (usesPipe) socket.send(['quit']);
      else socket.close();

      const kill = setTimeout(() => child.kill('SIGKILL'), QUIT_MS);
      await ended;
      clearTimeout(kill);
      socket.close();
    },
  };
}

/** Resolves when the process has ended or could not be started, with one line that says why. */
function reasonForExit(child: ChildProcess): Promise<string> {
  let errors: readonly string[] = [];
  // mpv prints errors in its options to stdout, and the dynamic linker prints to stderr.
  for (const output of [child.stdout, child.stderr] as Readable[]) {
    createInterface(output).on('line', (line) => {
      if (line.trim() !== '') errors = [...errors, line.trim().replace(/\p{Cc}/gu, ' ')].slice(-ERROR_LINES);
    });
  }

  return new Promise((resolve) => {
    child.on('error', (error) => resolve(messageOf(error)));
    // Earlier errors do not explain a signal. After a normal exit, wait until all output has been read.
    child.once('exit', (_code, signal) => signal && resolve(`mpv was killed by ${signal}`));
    child.once('close', (code) =>
      resolve(`mpv exited with code ${code}${errors.length > 0 ? ` (${errors.join(' ')})` : ''}`),
    );
  });
}
