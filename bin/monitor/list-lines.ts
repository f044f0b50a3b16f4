// Renders the lower half of the monitor's screen: the list of the selected tab, with the newest entries at the bottom.
import { type Look, table } from '../output/table.ts';
import { fit } from '../output/text.ts';
import { clockText, entryText, clusterEventText, senderName } from './entry-text.ts';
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
  const { rows, look } = options;
  if (view.tab === 'order' || view.tab === 'trouble') {
    const [head = '', ...lines] = view.tab === 'order' ? orderLines(view, options) : troubleLines(view, options);
    if (lines.length === 0) return emptyLines(view, look);
    return [head, ...window(lines, view, rows - 1)];
  }

  const { everything, messages, duties } = view.lists;
  const entries = view.tab === 'elections' ? duties : view.all ? everything : messages;
  const lines: string[] = [];
  for (const entry of entries.toReversed()) {
    lines.unshift(...entryLines(entry, view, options));
    if (lines.length >= rows + view.scroll) break;
  }
  return lines.length > 0 ? window(lines, view, rows) : emptyLines(view, look);
}

const EMPTY = {
  messages: 'Only beats and pulses so far. Press a to show them.',
  order: 'No operations yet. They appear when someone makes a change or a scan finds one.',
  elections: 'No Bully elections or role handovers yet',
  trouble: 'No unrecognised or corrupt datagrams',
} as const;

function emptyLines({ tab, find, all }: View, { width, colors }: Look): readonly string[] {
  const text = tab === 'messages' && all ? 'No matching messages yet' : EMPTY[tab];
  return wrap(find ? `No matches for '${find}'` : text, { width, most: 3 }).map(colors.dim);
}

function window(lines: readonly string[], view: View, rows: number): readonly string[] {
  view.scroll = Math.min(view.scroll, Math.max(0, lines.length - rows));
  const end = lines.length - view.scroll;
  return lines.slice(Math.max(0, end - rows), end);
}

const has = (text: string, { find }: View): boolean => text.toLowerCase().includes(find.toLowerCase());

function entryLines(
  entry: Entry,
  view: View,
  { heard: { names }, look: { width, colors } }: ListOptions,
): readonly string[] {
  const who = senderName(entry, names.of);
  // A new coordinator or role holder is shown instead of the heartbeat that announced it.
  const news = entry.news.map((one) => clusterEventText(one, names.of)).join('; ');
  const text = news || entryText(entry, names.of, true);
  if (!has(`${who} ${text}`, view)) return [];

  const isWide = width >= WIDE;
  const time = clockText(entry.at, isWide ? 1 : 0);
  const head = `${colors.dim(time)} ${colors.bold(fit(who, WHO_COLUMNS))} `;
  const indent = time.length + WHO_COLUMNS + 2;
  const paint = news
    ? colors.cyan
    : isDuplicate(entry.content)
      ? colors.dim
      : rejectionReason(entry.content)
        ? colors.yellow
        : String;

  // Heartbeats arrive too fast to be read in full, so while they are shown, each entry gets one line unless paused.
  const most = view.all && !view.frozen ? 1 : WRAPPED_MAX;
  const lines = wrap(text, { width: width - (isWide ? indent : 2), most });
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
