// Renders the monitor's full-screen view as lines of text: a table of computers above, and one list below. It does no
// I/O, so tests can read the screen as a person does.
import type { WallClock } from '../../lib/time.ts';
import { type Column, type Look, table } from '../output/table.ts';
import { fit, formatAge, formatSpan, plural, widthOf } from '../output/text.ts';
import type { TrafficLog } from './traffic-log.ts';
import { listLines } from './list-lines.ts';
import type { Machine } from './machines.ts';
import { TABS, type View } from './view.ts';

export interface ScreenOptions extends Look {
  readonly height: number;
  /** The time from which ages are calculated. In a replay, it is the recording's time. */
  readonly now: WallClock;
  /** Left and right part of the first line. */
  readonly title: string;
  readonly status: string;
}

/** Lines above and below the list: title, two empty ones, tabs, keys. */
const FRAME_LINES = 5;
/** Width from which there is room for addresses and jitter. */
const WIDE = 76;
/** Width from which there is room for the pace: whether a computer is active, or resting with slower heartbeats. */
const PACE_WIDTH = 50;
/** Names of up to this width are shown whole on a wide screen, and leave the rest of it to the roles. */
const SHORT_NAME = 12;
/** A computer is shown as silent after this many heartbeat periods, when peers begin to suspect that it has failed. */
const SILENT_PERIODS = 4;
const RECENT_MS = 2_000;

/** Share of the height that machines may take. */
const machinesMax = (height: number): number => Math.max(1, Math.floor((height - FRAME_LINES) / 2) - 1);

/** @returns exactly `height` lines */
export function screenLines(heard: TrafficLog, view: View, options: ScreenOptions): readonly string[] {
  const { width, height, colors, title, status } = options;
  const room = width - widthOf(status) - 1;
  const machines = machineLines(heard, options);
  const rows = Math.max(1, height - machines.length - FRAME_LINES);
  const list = listLines(view, { heard, look: options, rows });
  const lines = [
    `${colors.bold(fit(title, room))} ${status}`,
    ...machines,
    '',
    tabLine(view, options),
    ...list,
    ...Array.from({ length: rows - list.length }, () => ''),
    '',
    keyLine(view, options),
  ];
  return lines.slice(0, height);
}

function machineLines(heard: TrafficLog, { width, height, colors, now }: ScreenOptions): readonly string[] {
  const isWide = width >= WIDE;
  const nameOf = ({ peer }: Machine): string => heard.names.of(peer);
  const all = heard.machines.all.toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
  const most = machinesMax(height);
  const shown = all.length > most ? all.slice(0, most - 1) : all;

  const hasPace = width >= PACE_WIDTH;
  const areNamesWhole = isWide && shown.every((machine) => widthOf(nameOf(machine)) <= SHORT_NAME);
  const columns: Column[] = [
    { name: 'COMPUTER', share: areNamesWhole ? 0 : 2, paint: colors.bold },
    ...(isWide ? [{ name: 'ADDRESS', share: 0 }] : []),
    { name: 'BEAT', share: 0, align: 'right' },
    { name: 'LOSS', share: 0, align: 'right', paint: (text) => (/[1-9]/.test(text) ? colors.yellow(text) : text) },
    ...(isWide ? [{ name: 'JITTER', share: 0, align: 'right' as const }] : []),
    ...(hasPace ? [{ name: 'PACE', share: 0 }] : []),
    {
      name: 'ROLES',
      share: 3,
      paint: (text) => (/^(silent|left)/.test(text) ? colors.yellow(text) : colors.green(text)),
    },
  ];

  const rows = shown.map((machine) => [
    nameOf(machine),
    ...(isWide ? [machine.address] : []),
    machine.beatAt === undefined ? '-' : ageText(now - machine.beatAt),
    lossText(machine.loss),
    ...(isWide ? [machine.jitterMs === undefined ? '-' : formatSpan(machine.jitterMs)] : []),
    ...(hasPace ? [paceText(machine, now)] : []),
    dutiesText(machine, now),
  ]);

  const more = all.length - shown.length;
  return [
    ...(all.length > 0 ? table(columns, rows, { width, colors }) : [colors.dim('No computers seen yet')]),
    ...(more > 0 ? [colors.dim(`and ${plural(more, 'more computer')}`)] : []),
  ];
}

const lossText = (loss: number | undefined): string => (loss === undefined ? '-' : `${Math.ceil(loss * 100)}%`);

/** An active machine beats each second, or a little less often in a large network. */
const ageText = (ms: number): string => (ms < RECENT_MS ? 'now' : formatAge(ms));

function isSilent(machine: Machine, now: WallClock): boolean {
  // A computer may die after a pulse, before any beat has given its period.
  const periodMs = machine.periodMs || (machine.pulse ? RECENT_MS : 0);
  return periodMs > 0 && now - machine.heardAt > SILENT_PERIODS * periodMs;
}

function paceText(machine: Machine, now: WallClock): string {
  if (machine.pace === undefined || machine.hasLeft || isSilent(machine, now)) return '-';
  return machine.canRest ? machine.pace : 'always active';
}

function dutiesText(machine: Machine, now: WallClock): string {
  if (machine.hasLeft) return 'left';
  if (isSilent(machine, now)) return `silent for ${formatAge(now - machine.heardAt)}`;
  return [...(machine.coordinates ? ['coordinator'] : []), ...machine.roles].join(', ');
}

function tabLine({ tab, frozen, all, find, lists }: View, { width, colors }: ScreenOptions): string {
  const gap = width >= WIDE ? '  ' : ' ';
  const isNarrow = widthOf(TABS.map((name, i) => `${i + 1} ${name}`).join(gap)) > width;
  const texts = TABS.map((name, i) => (isNarrow && name !== tab ? String(i + 1) : `${i + 1} ${name}`));
  const names = TABS.map((name, i) => {
    const text = texts[i] as string;
    if (name === tab) return colors.inverse(text);
    return name === 'trouble' && lists.rejections.length > 0 ? colors.yellow(text) : text;
  });

  const notes = [
    ...(frozen ? ['paused'] : []),
    ...(all && tab === 'messages' ? ['all'] : []),
    ...(find ? [`matching '${find}'`] : []),
  ];
  const used = widthOf(texts.join(gap)) + gap.length;
  const note = notes.join(', ');
  return names.join(gap) + (note && width - used > 3 ? gap + colors.yellow(fit(note, width - used).trimEnd()) : '');
}

function keyLine({ isTyping, find, frozen, all }: View, { width, colors }: ScreenOptions): string {
  if (isTyping) return fit(`Find: ${find}_   Enter to apply, Esc to clear`, width).trimEnd();
  const text = [
    `q quit`,
    frozen ? 'space resume' : 'space pause',
    all ? 'a less' : 'a all',
    '/ find',
    '↑↓ scroll',
  ].join('  ');
  return colors.dim(fit(text, width).trimEnd());
}
