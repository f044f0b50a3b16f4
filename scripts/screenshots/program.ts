// Runs the real program, and finds the address of its web app.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

export const PROGRAM = fileURLToPath(new URL('../../build/program/spotify-peer.js', import.meta.url));

/**
 * Starts a command that serves the web app, and waits until the command prints its address.
 * @param options the pattern's first group is the address
 */
export function startProgram(
  args: string[],
  { env, addressPattern }: { env: NodeJS.ProcessEnv; addressPattern: RegExp },
): Promise<{ address: string; stop: () => Promise<void> }> {
  const child = spawn(process.execPath, [PROGRAM, ...args], {
    // Keeps the program away from this computer's system bus.
    env: { ...env, SPOTIFY_PEER_ALLOW_SLEEP: '1' },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = once(child, 'exit');
  const stop = async () => {
    child.kill('SIGTERM');
    await exited;
  };
  return new Promise((resolve, reject) => {
    createInterface({ input: child.stdout }).on('line', (line) => {
      const [, address] = addressPattern.exec(line) ?? [];
      if (address !== undefined) resolve({ address, stop });
    });
    exited.then(() => reject(new Error(`"${args.join(' ')}" ended before it was ready`)), reject);
  });
}
