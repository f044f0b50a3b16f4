// Carries crash and restart requests from a demo computer to the `demo` command, over Node's channel to a parent
// process. No port is involved, so nothing but the command's own children can use it.
import type { ChildProcess } from 'node:child_process';
import type { DemoControl, DemoJson } from '../../lib/api/demo.ts';
import { type ErrorCode, messageOf, PeerError } from '../../lib/errors.ts';

export const DEMO_VARIABLE = 'SPOTIFY_PEER_DEMO';

interface Request {
  readonly serial: number;
  readonly change?: Parameters<DemoControl['setRunning']>;
}

type Result = { readonly demo: DemoJson } | { readonly code: ErrorCode; readonly message: string };
type Reply = Result & { readonly serial: number };

/** The command's end of the channel. */
export function answerRequests(child: ChildProcess, control: () => DemoControl): void {
  child.on('message', ({ serial, change }: Request) => {
    const outcome = change ? control().setRunning(...change) : control().list();
    void outcome
      .then(
        (demo): Result => ({ demo }),
        (error: unknown): Result => ({
          code: error instanceof PeerError ? error.code : 'INTERNAL',
          message: messageOf(error),
        }),
      )
      // Sending fails if the computer that asked has just crashed.
      .then((result) => child.send({ ...result, serial } satisfies Reply, () => undefined));
  });
}

/** A computer's end of the channel; undefined unless the `demo` command started this process. */
export function connectToDemo(): DemoControl | undefined {
  if (!process.env[DEMO_VARIABLE] || !process.send) return undefined;
  const waiting = new Map<number, (reply: Reply) => void>();
  let latest = 0;
  process.on('message', (reply: Reply) => waiting.get(reply.serial)?.(reply));
  // If the command was killed, nobody else would stop this computer.
  process.once('disconnect', () => process.kill(process.pid, 'SIGTERM'));
  const ask = async (change?: Request['change']): Promise<DemoJson> => {
    const serial = (latest += 1);
    const reply = await new Promise<Reply>((resolve, reject) => {
      waiting.set(serial, resolve);
      process.send?.({ serial, change } satisfies Request, (error: Error | null) => error && reject(error));
    }).finally(() => waiting.delete(serial));
    if ('demo' in reply) return reply.demo;
    throw new PeerError(reply.code, reply.message);
  };
  return { list: () => ask(), setRunning: (...change) => ask(change) };
}
