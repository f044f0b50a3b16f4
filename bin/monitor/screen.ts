// Renders the monitor's full-screen view as lines of text: a table of computers above, and one list below. It does no
// I/O, so tests can read the screen as a person does.
import type { WallClock } from '../../lib/time.ts';
import { type Column, type Look, table } from '../output/table.ts';
import { fit, formatAge, formatSpan, plural, printable, widthOf } from '../output/text.ts';
import type { TrafficLog } from './traffic-log.ts';
import { listLines } from './list-lines.ts';
import type { Machine } from './machines.ts';
import { silenceNotice } from './silence.ts';
import { TABS, type View } from './view.ts';
import { wrap } from './wrap.ts';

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
/** Long names are cut to leave this much for the roles, which wrap: the longest role and its comma. */
const ROLES_WIDTH_MIN = 'recommendations,'.length;
/** Height from which there is room to say that too few computers are heard. */
const NOTICE_HEIGHT = 12;
/** The space between two columns of a table. */
const GAP_WIDTH = 2;
/** A computer is shown as silent after this many heartbeat periods, when peers begin to suspect that it has failed. */
const SILENT_PERIODS = 4;
const RECENT_MS = 2_000;

/** Share of the height that machines may take. */
const machinesMax = (height: number): number => Math.max(1, Math.floor((height - FRAME_LINES) / 2) - 1);

/** @returns exactly `height` lines */
export function screenLines(heard: TrafficLog, view: View, options: ScreenOptions): readonly string[] {
  const { width, height, colors, title, status } = options;
  const room = width - widthOf(status) - 1;
  const machines = [...machineLines(heard, options), ...silenceLines(heard, options)];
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

function machineLines(heard: TrafficLog, options: ScreenOptions): readonly string[] {
  const { width, height, colors, now } = options;
  const nameOf = ({ peer }: Machine): string => printable(heard.names.of(peer));
  const all = heard.machines.all.toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
  if (all.length === 0) return [];

  const most = machinesMax(height);
  const shown = all.length > most ? all.slice(0, most - 1) : all;
  const details = detailColumns(options);

  // The names and the roles share the width that the details leave.
  const widest = (heading: string, cell: (machine: Machine) => string): number =>
    Math.max(heading.length, ...shown.map((machine) => widthOf(cell(machine))));
  const room = details.reduce((left, { name, cell }) => left - widest(name, cell) - GAP_WIDTH, width - GAP_WIDTH);
  const nameWidth = Math.min(widest('COMPUTER', nameOf), Math.max('COMPUTER'.length, room - ROLES_WIDTH_MIN));
  const rolesSize = { width: Math.max('ROLES'.length, room - nameWidth), most: 1 + most - shown.length };

  const paintRoles = (text: string): string => (/^(silent|left)/.test(text) ? colors.yellow(text) : colors.green(text));
  const columns: Column[] = [
    { name: 'COMPUTER', share: 0, paint: colors.bold },
    ...details,
    { name: 'ROLES', share: 0, paint: paintRoles },
  ];
  const rows = shown.flatMap((machine) => {
    const cells = [fit(nameOf(machine), nameWidth), ...details.map(({ cell }) => cell(machine))];
    return wrap(dutiesText(machine, now), rolesSize).map((roles, i) => [
      ...(i === 0 ? cells : cells.map(() => '')),
      roles,
    ]);
  });

  const more = all.length - shown.length;
  return [
    ...table(columns, rows, { width, colors }),
    ...(more > 0 ? [colors.dim(`and ${plural(more, 'more computer')}`)] : []),
  ];
}

interface DetailColumn extends Column {
  readonly cell: (machine: Machine) => string;
}

/** The columns between a computer's name and its roles. A narrow screen has fewer. */
function detailColumns({ width, colors, now }: ScreenOptions): readonly DetailColumn[] {
  const address: DetailColumn = { name: 'ADDRESS', share: 0, cell: (machine) => machine.address };
  const beat: DetailColumn = {
    name: 'BEAT',
    share: 0,
    align: 'right',
    cell: ({ beatAt }) => (beatAt === undefined ? '-' : ageText(now - beatAt)),
  };
  const loss: DetailColumn = {
    name: 'LOSS',
    share: 0,
    align: 'right',
    cell: (machine) => lossText(machine.loss),
    paint: (text) => (/[1-9]/.test(text) ? colors.yellow(text) : text),
  };
  const jitter: DetailColumn = {
    name: 'JITTER',
    share: 0,
    align: 'right',
    cell: ({ jitterMs }) => (jitterMs === undefined ? '-' : formatSpan(jitterMs)),
  };
  const pace: DetailColumn = { name: 'PACE', share: 0, cell: (machine) => paceText(machine, now) };

  if (width >= WIDE) return [address, beat, loss, jitter, pace];
  return width >= PACE_WIDTH ? [beat, loss, pace] : [beat, loss];
}

function silenceLines(heard: TrafficLog, { width, height, colors }: ScreenOptions): readonly string[] {
  const notice = height >= NOTICE_HEIGHT ? silenceNotice(heard) : undefined;
  if (!notice) return [];

  const command = wrap(notice.command, { width: width - 2, most: 4 }).map((line) => `  ${line}`);
  return [...wrap(notice.text, { width, most: 3 }), ...command].map(colors.yellow);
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
