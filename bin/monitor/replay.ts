// Shows a capture file instead of live traffic. The file is read at full speed, and in full screen the user can scroll
// back through it.
import { once } from 'node:events';
import { basename } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { PeerError } from '../../lib/errors.ts';
import { readCapture } from './captured.ts';
import { clockText } from './entry-text.ts';
import { FullScreen, supportsFullScreen } from './full-screen.ts';
import type { TrafficLog } from './traffic-log.ts';
import { LineWriter, type ToLines } from './lines.ts';
import type { View } from './view.ts';

/** After this many datagrams, reading yields to the event loop, so that key presses are handled. */
const AT_ONCE = 500;

export interface ReplayOptions {
  readonly heard: TrafficLog;
  readonly view: View;
  readonly json: boolean;
  readonly toLines: ToLines;
  readonly path: string;
}

/** @throws PeerError BAD_FILE, NOT_FOUND if the file has no datagram from a peer or of mDNS */
export async function replay({ heard, view, json, toLines, path }: ReplayOptions): Promise<void> {
  if (json || !supportsFullScreen()) {
    const lines = new LineWriter(process.stdout, toLines);
    for (const datagram of readCapture(path)) {
      const entry = heard.hear(datagram);
      if (entry) lines.write(entry);
      if (process.stdout.writableNeedDrain) await once(process.stdout, 'drain');
    }
  } else if (!(await onScreen(path, heard, view))) return;
  if (heard.count === 0) throw new PeerError('NOT_FOUND', `no spotify-peer messages found in ${path}`);
}

/** A damaged recording stays on the screen with all that came before the damage.
 *  @returns whether the recording came to its end before the person left */
async function onScreen(path: string, heard: TrafficLog, view: View): Promise<boolean> {
  let state = 'reading';
  let hasQuit = false;
  let failure: unknown;
  const status = (): string => `${state}  ${clockText(heard.at, 0)}`;
  const screen = new FullScreen({ heard, view, title: () => basename(path), status, now: () => heard.at });
  void screen.quit.then(() => (hasQuit = true));

  let count = 0;
  try {
    for (const datagram of readCapture(path)) {
      heard.hear(datagram);
      count += 1;
      if (count % AT_ONCE === 0) await setImmediate();
      if (hasQuit) break;
    }
    state = 'end of file';
  } catch (error) {
    failure = error;
    state = 'corrupt';
  }

  const isWhole = !hasQuit;
  if (heard.count > 0) await screen.quit;
  screen.close();
  if (failure) throw failure;
  return isWhole;
}
