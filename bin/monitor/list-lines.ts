// Renders the lower half of the monitor's screen: the list of the selected tab, with the newest entries at the bottom.
import type { WallClock } from '../../lib/time.ts';
import { type Look, table } from '../output/table.ts';
import { fit } from '../output/text.ts';
import type { ElectionEvent } from './election-log.ts';
import { clockText, electionEventText, entryText, clusterEventText, senderName } from './entry-text.ts';
import type { Entry, TrafficLog } from './traffic-log.ts';
import { operationText } from './message-text.ts';
import { isDuplicate, rejectionReason } from './rejections.ts';
import type { View } from './view.ts';
import { wrap } from './wrap.ts';

export interface ListOptions {
  readonly heard: TrafficLog;
  readonly look: Look;
  /** Lines that there is room for. */
  readonly rows: number;
}

/** The most lines that one message may take. The rest of it is cut off. */
const WRAPPED_MAX = 4;
const WHO_COLUMNS = 10;
const WIDE = 64;

/** Renders the visible part of the list. This also lowers `view.scroll` if it points above the first line. */
export function listLines(view: View, options: ListOptions): readonly string[] {
  const { rows } = options;
  if (view.tab === 'order' || view.tab === 'trouble') {
    const [head = '', ...lines] = view.tab === 'order' ? orderLines(view, options) : troubleLines(view, options);
    if (lines.length === 0) return emptyLines(view, options);
    return [head, ...window(lines, view, rows - 1)];
  }

  const { everything, messages, elections } = view.lists;
  const lines =
    view.tab === 'elections'
      ? latestLines(elections, rows + view.scroll, (event) => itemLines(electionItem(event, options), view, options))
      : latestLines(view.all ? everything : messages, rows + view.scroll, (entry) =>
          itemLines(entryItem(entry, view, options), view, options),
        );
  return lines.length > 0 ? window(lines, view, rows) : emptyLines(view, options);
}

/** Renders a list from its end, and stops once there are enough lines. */
function latestLines<T>(list: readonly T[], enough: number, linesOf: (one: T) => readonly string[]): readonly string[] {
  const lines: string[] = [];
  for (const one of list.toReversed()) {
    lines.unshift(...linesOf(one));
    if (lines.length >= enough) break;
  }
  return lines;
}

const EMPTY = {
  order: 'No operations yet. They appear when someone makes a change or a scan finds one.',
  elections: 'No Bully elections or role handovers yet',
  trouble: 'No unrecognised or corrupt datagrams',
} as const;

function emptyText({ tab, find, lists }: View, heard: TrafficLog): string {
  if (heard.count === 0) return 'Nothing has arrived yet';
  if (find) return `No matches for '${find}'`;
  if (tab !== 'messages') return EMPTY[tab];
  if (lists.everything.length === 0) return 'No matching messages yet';
  if (heard.machines.all.length === 0) return 'Only unrelated traffic so far. Press a to show it.';
  return 'Only routine traffic so far, such as heartbeats. Press a to show it.';
}

const emptyLines = (view: View, { heard, look: { width, colors } }: ListOptions): readonly string[] =>
  wrap(emptyText(view, heard), { width, most: 3 }).map(colors.dim);

function window(lines: readonly string[], view: View, rows: number): readonly string[] {
  view.scroll = Math.min(view.scroll, Math.max(0, lines.length - rows));
  const end = lines.length - view.scroll;
  return lines.slice(Math.max(0, end - rows), end);
}

const has = (text: string, { find }: View): boolean => text.toLowerCase().includes(find.toLowerCase());

/** A message or an event, before it is broken into lines. */
interface Item {
  readonly at: WallClock;
  /** The sender's name or address. */
  readonly who: string;
  readonly whoWidth: number;
  readonly text: string;
  readonly paint: (text: string) => string;
  readonly linesMax: number;
}

function entryItem(entry: Entry, view: View, { heard: { names }, look: { colors } }: ListOptions): Item {
  // A new coordinator or role holder is shown instead of the heartbeat that announced it.
  const news = entry.news.map((one) => clusterEventText(one, names.of)).join('; ');
  const paint = news
    ? colors.cyan
    : isDuplicate(entry.content)
      ? colors.dim
      : rejectionReason(entry.content)
        ? colors.yellow
        : String;

  const who = senderName(entry, names.of);
  return {
    at: entry.at,
    who,
    // Addresses in a home differ only at their end, so they are never cut.
    whoWidth: who === entry.from ? Math.max(WHO_COLUMNS, who.length) : WHO_COLUMNS,
    text: news || entryText(entry, names.of, true),
    paint,
    // Heartbeats arrive too fast to be read in full, so while they are shown, each entry gets one line unless paused.
    linesMax: view.all && !view.frozen ? 1 : WRAPPED_MAX,
  };
}

const electionItem = (event: ElectionEvent, { heard: { names }, look: { colors } }: ListOptions): Item => ({
  at: event.at,
  who: names.of(event.sender),
  whoWidth: WHO_COLUMNS,
  text: electionEventText(event, names.of),
  paint: event.kind === 'step' ? String : colors.cyan,
  linesMax: WRAPPED_MAX,
});

function itemLines(item: Item, view: View, { look: { width, colors } }: ListOptions): readonly string[] {
  const { at, who, whoWidth, text, paint, linesMax } = item;
  if (!has(`${who} ${text}`, view)) return [];

  const isWide = width >= WIDE;
  const time = clockText(at, isWide ? 1 : 0);
  const head = `${colors.dim(time)} ${colors.bold(fit(who, whoWidth))} `;
  const indent = time.length + whoWidth + 2;

  const lines = wrap(text, { width: width - (isWide ? indent : 2), most: linesMax });
  if (!isWide) return [head.trimEnd(), ...lines.map((line) => `  ${paint(line)}`)];
  return lines.map((line, i) => (i === 0 ? head : ' '.repeat(indent)) + paint(line));
}

/** Lists operations by Lamport time, each with its number in the order of arrival. An operation is late if it arrived
 *  after one that it sorts before. */
function orderLines(view: View, { heard: { names }, look }: ListOptions): readonly string[] {
  const { colors } = look;
  const rows = view.lists.arrivals
    .map(({ number, overtaken, operation }) => [
      String(operation.lamport),
      `${overtaken > 0 ? 'late ' : ''}${number}`,
      names.of(operation.origin),
      operationText(operation, names.of),
    ])
    .filter((row) => has(row.join(' '), view));
  const paint = (text: string): string => (text.includes('late') ? colors.yellow(text) : text);
  const columns = [
    { name: look.width >= WIDE ? 'LAMPORT TIME' : 'TIME', share: 0, align: 'right' as const },
    { name: 'ARRIVED', share: 0, align: 'right' as const, paint },
    { name: 'COMPUTER', share: 1, paint: colors.bold },
    { name: 'OPERATION', share: 3 },
  ];
  return table(columns, rows, look);
}

function troubleLines(view: View, { look }: ListOptions): readonly string[] {
  const rows = view.lists.rejections
    .toReversed()
    .map(({ at, from, count, why }) => [clockText(at, 0), from, count.toLocaleString('en'), why])
    .filter((row) => has(row.join(' '), view));
  const columns = [
    { name: 'LAST', share: 0 },
    { name: 'FROM', share: 0 },
    { name: 'COUNT', share: 0, align: 'right' as const },
    { name: 'REASON', share: 1, paint: look.colors.yellow },
  ];
  return table(columns, rows, look);
}
