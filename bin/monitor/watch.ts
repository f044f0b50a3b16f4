// Shows live traffic in full screen or as plain lines, and with --record also saves it to a capture file.
import type { Address } from '../../discovery/address.ts';
import type { Millis } from '../../lib/time.ts';
import { mayWrite } from '../output/file.ts';
import { plural, printable } from '../output/text.ts';
import { FullScreen, supportsFullScreen } from './full-screen.ts';
import type { TrafficLog } from './traffic-log.ts';
import { clockText } from './entry-text.ts';
import { LineWriter, type ToLines } from './lines.ts';
import { listen } from './listen.ts';
import { Recording } from './recording.ts';
import { silenceNotice } from './silence.ts';
import type { View } from './view.ts';
import { onStopSignal } from '../stop-signals.ts';

/** Plain lines can't take a notice back, so it waits until even a resting computer has sent two heartbeats. */
const SILENCE_MS: Millis = 10_000;

export interface WatchOptions {
  readonly heard: TrafficLog;
  readonly view: View;
  /** Name of the network. */
  readonly network: string;
  readonly json: boolean;
  readonly toLines: ToLines;
  readonly group: Address;
  readonly interfaces: readonly string[];
  /** File to write into. */
  readonly record: string | undefined;
}

export async function watch({
  heard,
  view,
  network,
  json,
  toLines,
  group,
  interfaces,
  record,
}: WatchOptions): Promise<void> {
  // 'evening.pcapng' is only the example in the error that appears if the path is a folder.
  if (record !== undefined && !(await mayWrite(record, async () => 'evening.pcapng'))) return;

  const recording = record === undefined ? undefined : new Recording(record);
  const lines = json || !supportsFullScreen() ? new LineWriter(process.stdout, toLines) : undefined;
  let missed = 0;
  const listening = await listen({
    group,
    interfaces,
    hear: (datagram) => {
      recording?.add(datagram);
      const entry = heard.hear(datagram);
      if (entry) lines?.write(entry);
    },
    missed: (count) => {
      missed += count;
      lines?.missed(count);
    },
  });

  if (lines && !json)
    process.stdout.write(`Monitoring house ${network} on ${listening.where()}. Press Ctrl-C to stop.\n`);
  const silenceTimer = lines && !json ? setTimeout(() => reportSilence(heard), SILENCE_MS) : undefined;

  const status = (rate: number): string => {
    const notes = [
      ...(missed > 0 ? [`missed ${missed.toLocaleString('en')}`] : []),
      ...(recording ? [`rec ${recording.count.toLocaleString('en')}`] : []),
    ];
    return [...notes, `${rate.toLocaleString('en')}/s`, clockText(Date.now(), 0)].join('  ');
  };
  const title = (): string => `House ${network} on ${listening.where()}`;
  const screen = lines ? undefined : new FullScreen({ heard, view, title, status, now: Date.now });

  const ended = screen?.quit ?? new Promise<void>(onStopSignal);
  try {
    await Promise.race([ended, ...(recording ? [recording.failed] : [])]);
  } finally {
    clearTimeout(silenceTimer);
    screen?.close();
    await listening.close();
  }
  await recording?.close();

  const lost = lines?.missedInAll ?? missed;
  if (lost > 0) process.stderr.write(`The monitor fell behind and missed ${plural(lost, 'datagram')}\n`);
  if (!recording) return;
  const slow = recording.missed > 0 ? ` (${recording.missed} more dropped because the disk was too slow)` : '';
  process.stderr.write(`Recorded ${plural(recording.count, 'datagram')} to ${printable(record as string)}${slow}\n`);
}

function reportSilence(heard: TrafficLog): void {
  const notice = silenceNotice(heard);
  if (notice) process.stderr.write(`${printable(notice.text)}\n  ${notice.command}\n`);
}
