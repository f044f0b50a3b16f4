// Tables in a terminal, such as that of `search`. Lines fit the width, and only terminals get colours.
import pc from 'picocolors';
import type { SongJson } from '../../lib/api/songs.ts';
import { formatDuration } from '../../lib/text/duration-text.ts';
import { shortId } from '../../lib/ids.ts';
import { fit, plural, printable, widthOf } from './text.ts';

export type Colors = ReturnType<typeof pc.createColors>;

interface Stream {
  readonly isTTY?: boolean | undefined;
  readonly columns?: number | undefined;
}

/** Colours for a stream. Files, pipes, NO_COLOR (https://no-color.org) and TERM=dumb get none. */
export const colorsFor = (stream: Stream, env: NodeJS.ProcessEnv = process.env): Colors =>
  pc.createColors(stream.isTTY === true && !env['NO_COLOR'] && env['TERM'] !== 'dumb');

const COLUMNS_DEFAULT = 100;
const COLUMNS_LEAST = 40;

/** Width of a stream. A pipe has none, and gets lines as long as those of a wide terminal. */
export const columnsOf = (stream: Stream): number => Math.max(COLUMNS_LEAST, stream.columns ?? COLUMNS_DEFAULT);

export interface Look {
  readonly width: number;
  readonly colors: Colors;
}

/** Width and colours of a stream. Files and pipes get whole names, however long. */
export const lookOf = (stream: Stream): Look => ({
  width: stream.columns === undefined ? Number.POSITIVE_INFINITY : columnsOf(stream),
  colors: colorsFor(stream),
});

export interface Column {
  readonly name: string;
  readonly align?: 'right';
  /** Share of the width that the fixed columns leave. A column with 0 is fixed, and as wide as its widest cell. */
  readonly share: number;
  readonly paint?: (text: string) => string;
}

const GAP = '  ';

export function table(
  columns: readonly Column[],
  rows: readonly (readonly string[])[],
  { width, colors }: Look,
): string[] {
  const widest = columns.map(({ name }, index) =>
    rows.reduce((most, row) => Math.max(most, widthOf(printable(row[index] as string))), widthOf(name)),
  );
  const fixed = columns.reduce(
    (sum, { share }, index) => sum + (share === 0 ? (widest[index] as number) : 0),
    GAP.length * (columns.length - 1),
  );
  const shares = columns.reduce((sum, { share }) => sum + share, 0);
  const widths = columns.map(({ share }, index) =>
    share === 0
      ? (widest[index] as number)
      : Math.max(6, Math.min(widest[index] as number, Math.floor(((width - fixed) * share) / shares))),
  );
  const line = (cells: readonly string[], paint: (column: Column) => (text: string) => string): string =>
    cells
      .map((cell, index) => paint(columns[index] as Column)(fit(cell, widths[index] as number, columns[index]?.align)))
      .join(GAP)
      .trimEnd();
  const plain = (text: string): string => text;
  return [
    line(
      columns.map(({ name }) => name),
      () => colors.dim,
    ),
    ...rows.map((row) => line(row, ({ paint }) => paint ?? plain)),
  ];
}

/** Last line of a list that was cut. */
export const moreLine = (more: number, one: string, colors: Colors): readonly string[] =>
  more > 0 ? [colors.dim(`and ${plural(more, `more ${one}`)} (raise --limit)`)] : [];

export interface SongTableOptions extends Look {
  /** Number of songs that match, with those that are not shown. Null if unknown. */
  readonly total: number | null;
  /** Number of machines that can play each song now. */
  readonly machines: readonly number[];
  /** Printable lines to put below each song. */
  readonly notes?: readonly (readonly string[])[] | undefined;
}

/** Stands in the column ON for a song whose machines are all switched off. */
const OFF = 'offline';

export function songTable(
  songs: readonly SongJson[],
  { width, colors, total, machines, notes }: SongTableOptions,
): string {
  if (songs.length === 0) return 'No songs found';
  const columns: Column[] = [
    { name: 'TITLE', share: 4, paint: colors.bold },
    { name: 'ARTIST', share: 3 },
    ...(width >= 70 ? [{ name: 'ALBUM', share: 3 }] : []),
    { name: 'TIME', share: 0, align: 'right' as const },
    {
      name: 'COPIES',
      share: 0,
      align: 'right' as const,
      paint: (text) => (text.trim() === OFF ? colors.dim(text) : text),
    },
    { name: 'ID', share: 0, paint: colors.dim },
  ];
  const rows = songs.map((song, i) => [
    song.title,
    song.artist || '-',
    ...(width >= 70 ? [song.album || '-'] : []),
    formatDuration(song.durationMs),
    String(machines[i] || OFF),
    shortId(song.id),
  ]);
  const [heading, ...lines] = table(columns, rows, { width, colors });
  return [
    heading,
    ...lines.flatMap((line, i) => [line, ...(notes?.[i] ?? [])]),
    ...moreLine((total ?? songs.length) - songs.length, 'song', colors),
  ].join('\n');
}
