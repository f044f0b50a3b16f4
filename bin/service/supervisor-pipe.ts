// Windows has no service manager for ordinary users. A named pipe makes sure that a data folder has only one supervisor, and
// lets other commands find and stop it. Windows removes the pipe when its process ends, so it never goes stale.
import { createHash } from 'node:crypto';
import { connect, createServer, type Socket } from 'node:net';

const pipeOf = (data: string): string =>
  `\\\\.\\pipe\\spotify-peer-${createHash('sha256').update(data.toLowerCase()).digest('hex').slice(0, 32)}`;

/** @returns false if another supervisor has the pipe */
export const claimPipe = (data: string, onStop: () => void): Promise<boolean> =>
  new Promise((resolve) => {
    createServer((socket) => socket.on('error', () => undefined).once('data', onStop))
      .once('error', () => resolve(false))
      .listen(pipeOf(data), () => resolve(true));
  });

const connectTo = (data: string): Promise<Socket | undefined> =>
  new Promise((resolve) => {
    const socket = connect(pipeOf(data), () => resolve(socket)).on('error', () => resolve(undefined));
  });

/** Whether a supervisor is running for this data folder. The test connection is closed at once. */
export const isSupervised = async (data: string): Promise<boolean> => (await connectTo(data))?.destroy() !== undefined;

/** Resolves once the supervisor has exited. */
export async function stopSupervisor(data: string): Promise<void> {
  const socket = await connectTo(data);
  if (socket) await new Promise((resolve) => socket.once('close', resolve).resume().write('stop'));
}
