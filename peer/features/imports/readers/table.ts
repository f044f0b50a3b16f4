// Reads CSV and tab-separated files, also after a spreadsheet has saved them with another separator, a title or
// empty rows.
import { pipeline, Readable } from 'node:stream';
import { CsvError, type Options, parse } from 'csv-parse';
import { parse as parseAll } from 'csv-parse/sync';
import { PeerError } from '../../../../lib/errors.ts';
import { entryTooLarge } from '../../../../lib/text/json-limits.ts';
import { PARSED_VALUE_CHARACTERS_MAX } from '../../../../lib/limits.ts';
import { textField } from './fields.ts';
import type { ImportRecord } from './records.ts';
import { type Fit, headOf, type Reader, type Source, textIn } from './source.ts';
import {
  type DateOrder,
  fromDayNumber,
  isDayNumber,
  isNumericDate,
  isOtherNumber,
  orderShownBy,
  withYearFirst,
} from './written-dates.ts';

export type Row = readonly string[];

export interface Layout<Field extends string> extends Fit {
  /** The index of each field's column; -1 if there is none. */
  readonly columns: Readonly<Record<Field, number>>;
  /** Set if the row that revealed the layout holds data rather than headings. */
  readonly isData?: boolean;
  /** Set to show the person which of these columns were read. */
  readonly headings?: Row | undefined;
}

export interface TableFormat<Field extends string> {
  readonly format: string;
  /** Is called with each of a file's first rows in turn, until it recognises one as the start of its table. */
  layoutOf(
    row: Row,
    next: Row,
    context: { readonly previous: Row; readonly following: readonly Row[]; readonly delimiter: string },
  ): Layout<Field> | undefined;
  read(
    rows: AsyncIterable<Record<Field, string>>,
    fileName: string,
    columns: Layout<Field>['columns'],
  ): AsyncIterable<ImportRecord>;
}

const DELIMITERS = [',', ';', '\t', '|'];
/** The fields that hold dates, in every format. */
const DATE_FIELDS = ['time', 'addedAt'];
/** A table has to start within this many rows. */
const FIRST_ROWS = 20;

const optionsFor = (delimiter: string): Options => ({
  delimiter,
  record_delimiter: ['\r\n', '\n', '\r'],
  // iTunes and portable players quote nothing, so a title may open a quote that never closes.
  quote: delimiter === '\t' ? false : '"',
  relax_quotes: true,
  relax_column_count: true,
  skip_empty_lines: true,
});

/** Removes the quotes that the parser leaves: between tabs, and after a space. */
const cellOf = (cell: string): string => /^\s*"((?:[^"]|"")*)"\s*$/.exec(cell)?.[1]?.replaceAll('""', '"') ?? cell;
const cleaned = (row: Row): Row => row.map((cell) => cellOf(cell).trim());
const isFilled = (row: Row): boolean => row.some((cell) => cell !== '');

const plainHeading = (cell: string): string => cell.toLowerCase().replace(/[^a-z]/g, '');

/** Finds a column by any of its headings, which are given in lower case without spaces or punctuation. */
export const columnOf = (row: Row, ...headings: readonly string[]): number =>
  row.findIndex((cell) => headings.includes(plainHeading(cell)));

/** Refuses a table that would be misread. Unlike an unknown file, it is not skipped in an archive. */
export const lookalikeError = (format: string, difference: string): PeerError =>
  new PeerError('BAD_FILE', `it resembles an export from ${format}, but ${difference}`);

function firstRows(head: string, delimiter: string): Row[] {
  const options = { ...optionsFor(delimiter), to: FIRST_ROWS, skip_records_with_error: true };
  return parseAll(head, options).map(cleaned).filter(isFilled);
}

type FoundTable<Field extends string> = Layout<Field> & Readonly<{ delimiter: string; start: number }>;

function findTable<Field extends string>(head: string, table: TableFormat<Field>): FoundTable<Field> | undefined {
  for (const delimiter of DELIMITERS) {
    const rows = firstRows(head, delimiter);
    for (const [start, row] of rows.entries()) {
      const context = { previous: rows[start - 1] ?? [], following: rows.slice(start + 1), delimiter };
      const layout = table.layoutOf(row, rows[start + 1] ?? [], context);
      if (layout !== undefined) return { ...layout, delimiter, start };
    }
  }
  return undefined;
}

async function* rowsOf<Field extends string>(
  source: Source,
  found: FoundTable<Field>,
): AsyncGenerator<Record<Field, string>> {
  const columns = Object.entries<number>(found.columns);
  let endsWithLine = false;
  const parser = parse(optionsFor(found.delimiter));

  async function* texts(): AsyncGenerator<string> {
    let rows = 0;
    let rowCharacters = 0;
    for await (const text of textIn(source)) {
      // The parser's own limit doesn't count delimiters, so it would accept a row of millions of empty cells.
      rowCharacters = parser.info.records > rows ? 0 : rowCharacters + text.length;
      rows = parser.info.records;
      if (rowCharacters > PARSED_VALUE_CHARACTERS_MAX) throw entryTooLarge();
      if (text !== '') endsWithLine = /[\r\n]/.test(text.slice(-1));
      yield text;
    }
  }

  // A failure of the source also ends the loop below, so the callback has nothing to do.
  pipeline(Readable.from(texts(), { highWaterMark: 1 }), parser, () => {});

  let index = -1;
  let isShort = false;
  let first: Row = [];
  try {
    for await (const raw of parser) {
      const row = cleaned(raw as Row);
      if (!isFilled(row) || ++index < found.start) continue;
      if (index === found.start) first = row;
      isShort = row.length < first.length;
      // Headings recur where two files were joined.
      if (!found.isData && columns.every(([, at]) => row[at] === first[at])) continue;
      yield Object.fromEntries(columns.map(([field, at]) => [field, row[at] ?? ''])) as Record<Field, string>;
    }
  } catch (error) {
    throw error instanceof CsvError ? new Error('a quote is never closed') : error;
  }

  // People leave out empty cells and the final line break, but in an export that means an interrupted download.
  if (isShort && !endsWithLine && !found.mayBeTyped) throw new Error('its last row is cut off');
}

/** The signs in a whole column that say how to read its dates. */
interface DateColumn {
  readonly orders: ReadonlySet<DateOrder>;
  readonly hasOtherNumbers: boolean;
}

async function surveyDates<Field extends string>(
  rows: AsyncIterable<Record<Field, string>>,
  field: Field,
): Promise<DateColumn> {
  const orders = new Set<DateOrder>();
  let hasOtherNumbers = false;
  for await (const row of rows) {
    const date = textField(row[field]);
    const order = orderShownBy(date);
    if (order) orders.add(order);
    hasOtherNumbers ||= isOtherNumber(date);
  }
  return { orders, hasOtherNumbers };
}

/** Rewrites dates such as 01/02/2024 and 45821 as their whole column suggests, which takes another pass over the
 *  file. Those that stay as they are can't be read. */
async function* rowsWithClearDates<Field extends string>(
  source: Source,
  found: FoundTable<Field>,
): AsyncGenerator<Record<Field, string>> {
  const fields = DATE_FIELDS.filter((field): field is Field => field in found.columns);
  const surveyed = new Map<Field, DateColumn>();
  for await (const row of rowsOf(source, found)) {
    for (const field of fields) {
      const date = textField(row[field]);
      if (!isNumericDate(date) && !isDayNumber(date)) continue;

      const column = surveyed.get(field) ?? (await surveyDates(rowsOf(source, found), field));
      surveyed.set(field, column);
      if (isNumericDate(date)) row[field] = withYearFirst(date, column.orders);
      else if (!column.hasOtherNumbers) row[field] = fromDayNumber(date);
    }
    yield row;
  }
}

/** Makes a reader for a table format. It doesn't try files that start like XML, M3U or JSON. */
export const tableReader = <Field extends string>(table: TableFormat<Field>): Reader => ({
  format: table.format,
  recognises: (head) => !/^\s*(?:<\?xml|#EXTM3U|[[{]\s*["{[])/.test(head) && findTable(head, table) !== undefined,
  fitOf(head) {
    const found: FoundTable<string> | undefined = findTable(head, table);
    const heading = (field: string): string => textField(found?.headings?.[found.columns[field] ?? -1]);
    const [title = '', artist = '', album, time] = ['title', 'artist', 'album', 'time'].map(heading);
    return (
      found && {
        ...found,
        headings: found.headings && { title, artist, ...(album && { album }), ...(time && { time }) },
      }
    );
  },
  async *read(source) {
    const found = findTable(await headOf(source), table);
    if (found === undefined) throw new Error('it has no headings');
    yield* table.read(rowsWithClearDates(source, found), source.name, found.columns);
  },
});
