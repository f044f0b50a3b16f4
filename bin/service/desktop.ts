// Starts programs that outlive this command, such as the browser.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { homedir } from 'node:os';
import { messageOf, PeerError } from '../../lib/errors.ts';

/** @throws PeerError UNSUPPORTED */
export async function launch([program = '', ...args]: readonly string[]): Promise<void> {
  // Staying in the current folder would keep its disk from being ejected.
  const child = spawn(program, args, { cwd: homedir(), detached: true, stdio: 'ignore' });
  try {
    await once(child, 'spawn');
  } catch (cause) {
    throw new PeerError('UNSUPPORTED', `can't run ${program} (${messageOf(cause)})`, { cause });
  }
  child.unref();
}

const hasDisplay = (): boolean => Boolean(process.env.DISPLAY || process.env.WAYLAND_DISPLAY);

function browserCommand(): readonly string[] | undefined {
  if (process.platform === 'win32') return ['rundll32.exe', 'url.dll,FileProtocolHandler'];
  if (process.platform === 'darwin') return ['open'];
  return hasDisplay() ? ['xdg-open'] : undefined;
}

/** @returns false if there is no way to open a browser */
export async function openBrowser(url: string): Promise<boolean> {
  const command = browserCommand();
  if (command === undefined) return false;
  return launch([...command, url]).then(
    () => true,
    () => false,
  );
}

/** Shows a message on the desktop, if that is possible. On Windows the launchers show the output. */
export async function notify(message: string): Promise<void> {
  const alert = ['-e', 'on run argv', '-e', 'display alert "spotify-peer" message (item 1 of argv)', '-e', 'end run'];
  if (process.platform === 'darwin') await launch(['osascript', ...alert, message]).catch(() => undefined);
  else if (hasDisplay()) await launch(['notify-send', '--', 'spotify-peer', message]).catch(() => undefined);
}
