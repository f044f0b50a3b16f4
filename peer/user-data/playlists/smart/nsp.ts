// Smart playlists of Navidrome: `.nsp` files, which are JSON with comments. Operators and defaults follow Navidrome's
// documentation ("Smart Playlists") and its source of August 2026. Five things differ:
//
// - Days are in UTC.
// - `filepath` is compared with a path made from the tags.
// - A range of days includes its whole last day.
// - A song of unknown year is not older than any year.
// - Playlists are named by their names or files, since Navidrome's ids mean nothing here.
import { messageOf } from '../../../../lib/errors.ts';
import { NSP_BYTES_MAX, NSP_DEPTH_MAX } from '../../../../lib/limits.ts';
import { isUnicode, readUnicode } from '../../../../lib/text/unicode.ts';
import { type FieldName, fieldOf } from './fields.ts';
import { OPEN_END, OPERATORS, OURS, navidromeNameOf } from './navidrome-names.ts';
import { decodeCondition, decodeRules, type Group, quoted, refuse, type Rule, type Rules } from './rules.ts';

export interface SmartFile {
  /** Name of the playlist. Empty when the file has none: its file name serves then. */
  readonly name: string;
  readonly comment: string;
  readonly rules: Rules;
}

/** Operators that take true or false, with their meaning for `true`: `isNot true` means false. */
const TRUTHS = new Map([
  ['is', true],
  ['ispresent', true],
  ['isnot', false],
  ['ismissing', false],
]);

const LIBRARY_ID_ADVICE =
  "; Navidrome's library IDs don't apply here, so remove library_id from the file and add a library rule after importing";

type Fields = Readonly<Record<string, unknown>>;

// --- reading

/** Reads a smart playlist of Navidrome.
 *  @throws PeerError BAD_USAGE that lists all unknown fields, or says what else is wrong */
export function readNsp(bytes: Uint8Array): SmartFile {
  if (bytes.byteLength > NSP_BYTES_MAX) refuse(`a smart playlist file can be at most ${NSP_BYTES_MAX / 1024} KiB`);
  if (!isUnicode(bytes)) refuse('a smart playlist file must be saved as UTF-8');

  const file = fieldsOf(parseJson(readUnicode(bytes)), 'a smart playlist');
  const { all, any, name, comment, offset } = file;
  if (all !== undefined && any !== undefined)
    refuse('all and any cannot both be at the top level; nest one inside the other');

  const unknown = new Set<string>();
  if (Number(refuseObjects(offset, 'offset') ?? 0) !== 0) unknown.add('offset');
  const group = all === undefined ? { any: readList(any, unknown) } : { all: readList(all, unknown) };
  const order = readOrder(file, unknown);
  if (unknown.size > 0) {
    const advice = unknown.has('library_id') ? LIBRARY_ID_ADVICE : '';
    refuse(`this playlist uses unsupported fields: ${[...unknown].join(', ')}${advice}`);
  }

  const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
  return {
    name: textOf(name),
    comment: textOf(comment),
    rules: decodeRules({ ...group, order, limit: readLimit(file) }),
  };
}

// The closing quote is optional, so that an unterminated string is scanned only once.
const TEXT_OR_COMMENT = /"(?:[^"\\]|\\.)*"?|\/\/[^\n\r]*|\/\*[^]*?(?:\*\/|$)/g;
const TEXT_OR_LAST_COMMA = /"(?:[^"\\]|\\.)*"?|,(?=\s*[\]}])/g;
const TEXT_OR_BRACKET = /"(?:[^"\\]|\\.)*"?|[[\]{}]/g;

/** Checks the nesting before anything walks the parsed value recursively. */
function checkDepth(json: string): void {
  let depth = 0;
  for (const [token] of json.matchAll(TEXT_OR_BRACKET)) {
    if (token === '[' || token === '{') depth += 1;
    else if (token === ']' || token === '}') depth -= 1;
    if (depth > NSP_DEPTH_MAX) refuse(`a smart playlist file can be nested at most ${NSP_DEPTH_MAX} levels deep`);
  }
}

/** Refuses objects where a string or number is expected, because converting one can throw a TypeError. */
function refuseObjects(value: unknown, what: string): unknown {
  const hasObject = [value].flat(NSP_DEPTH_MAX).some((part) => typeof part === 'object' && part !== null);
  return hasObject ? refuse(`${what} cannot be ${quoted(value)}`) : value;
}

/** Reads JSON with comments and trailing commas. Spaces replace them, so that errors name the right line. */
function parseJson(text: string): unknown {
  const blank = (found: string): string => (found.startsWith('"') ? found : found.replace(/[^\n\r]/g, ' '));
  const json = text.replace(TEXT_OR_COMMENT, blank).replace(TEXT_OR_LAST_COMMA, blank);
  checkDepth(json);

  try {
    return JSON.parse(json);
  } catch (cause) {
    const message = (cause as Error).message.replace(/\s+/g, ' ');
    const position = / at position (\d+).*/.exec(message);
    const where = position === null ? '' : ` on line ${json.slice(0, Number(position[1])).split(/\r\n?|\n/).length}`;
    return refuse(`not a Navidrome smart playlist: ${message.replace(position?.[0] ?? '', '')}${where}`);
  }
}

/** The fields of an object, with names in lower case, since Navidrome ignores case. */
function fieldsOf(value: unknown, what: string): Fields {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return refuse(`${what} must be a JSON object, not ${quoted(value)}`);
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key.toLowerCase(), inner]));
}

/** Reads a list of rules. @returns the form that `decodeRules` reads; fields that are not known here go to `unknown` */
function readList(value: unknown, unknown: Set<string>): unknown[] {
  if (!Array.isArray(value) || value.length === 0) return refuse('the list of rules (all or any) is missing or empty');
  return value.flatMap((rule) =>
    Object.entries(fieldsOf(rule, 'a rule')).map(([operator, operand]) => readRule(operator, operand, unknown)),
  );
}

function readRule(operator: string, operand: unknown, unknown: Set<string>): unknown {
  if (operator === 'all' || operator === 'any') return { [operator]: readList(operand, unknown) };

  const [[name, value] = ['', undefined], another] = Object.entries(fieldsOf(operand, operator));
  if (name === '' || another !== undefined) return refuse(`${operator} takes one field, not ${quoted(operand)}`);

  if (operator.endsWith('inplaylist'))
    return { field: 'playlist', op: operator === 'inplaylist' ? 'is' : 'isNot', value: playlistNamed(value) };
  // Songs without files are never listed, so "missing" must match no song, and "not missing" every song.
  if (name === 'missing')
    return { field: 'plays', op: readTruth(name, operator, value) ? 'lessThan' : 'atLeast', value: 0 };
  if (name === 'explicitstatus') return readAdvisory(operator, value);

  const field = OURS.get(name);
  if (field === undefined) {
    unknown.add(name);
    return undefined;
  }

  const condition = readCondition(field, { name, operator, value });
  try {
    return decodeCondition(condition);
  } catch (cause) {
    return refuse(`${operator} ${name}: ${messageOf(cause)}`);
  }
}

/** Navidrome has one text for our two flags: "e" for explicit, "c" for clean, or none. */
function readAdvisory(operator: string, value: unknown): unknown {
  const flags = ['explicit', 'clean'];
  const marked = (isMarked: boolean): unknown => ({
    [isMarked ? 'any' : 'all']: flags.map((field) => ({ field, op: 'is', value: isMarked })),
  });
  if (operator !== 'is' && operator !== 'isnot') return marked(readTruth('explicitstatus', operator, value));

  const text = String(refuseObjects(value, 'explicitstatus')).toLowerCase();
  if (text === '') return marked(operator === 'isnot');
  const field = flags.find((flag) => text === flag || text === flag[0]);
  if (field === undefined) return refuse(`explicitstatus must be "e", "c" or "", not ${quoted(value)}`);
  return { field, op: 'is', value: operator === 'is' };
}

function readCondition(
  field: FieldName,
  { name, operator, value }: { readonly name: string; readonly operator: string; readonly value: unknown },
): Fields {
  const { kind, optional } = fieldOf(field);
  if (kind === 'flag') return { field, op: 'is', value: readTruth(name, operator, value) };
  if (optional && (operator === 'ispresent' || operator === 'ismissing'))
    return { field, op: 'exists', value: readTruth(name, operator, value) };
  if (optional && value === '' && (operator === 'is' || operator === 'isnot'))
    return { field, op: 'exists', value: operator === 'isnot' };
  if (kind === 'date' && operator === 'is') return { field, op: 'between', value: [value, value] };

  const op = Object.entries(OPERATORS[kind]).find(([theirs]) => theirs.toLowerCase() === operator)?.[1];
  if (op === undefined)
    return refuse(`${operator} cannot be used with ${name}; use one of ${Object.keys(OPERATORS[kind]).join(', ')}`);
  if (kind === 'text') return { field, op, value: typeof value === 'number' ? String(value) : value };

  const wanted = Array.isArray(value) ? value.map(readNumber) : readNumber(value);
  if (op === 'between' && Array.isArray(wanted)) {
    if (wanted[1] === OPEN_END) return { field, op: 'atLeast', value: wanted[0] };
    if (wanted[0] === -OPEN_END) return { field, op: 'atMost', value: wanted[1] };
  }
  return { field, op, value: wanted };
}

/** Reads a number, which may be written as a text. Other values come back unchanged. */
const readNumber = (value: unknown): unknown =>
  typeof value === 'string' && value.trim() !== '' && Number.isFinite(Number(value)) ? Number(value) : value;

function readTruth(name: string, operator: string, value: unknown): boolean {
  const truth = TRUTHS.get(operator) ?? refuse(`${operator} cannot be used with ${name}`);
  const text = String(refuseObjects(value, name)).toLowerCase();
  if (['true', 't', '1'].includes(text)) return truth;
  if (['false', 'f', '0'].includes(text)) return !truth;
  return refuse(`${name} must be true or false, not ${quoted(value)}`);
}

const PLAYLIST_FILE = /(?:^|[/\\])([^/\\]+)\.(?:m3u8?|nsp)$/i;

function playlistNamed(value: unknown): string {
  const found = typeof value === 'string' ? PLAYLIST_FILE.exec(value)?.[1] : undefined;
  if (found === undefined)
    return refuse(
      `${quoted(value)} is an internal Navidrome ID; use { "path": "NAME.m3u" } with the playlist's name instead`,
    );
  return found.replace(/%(?:2F|5C|25)/g, decodeURIComponent);
}

function readOrder({ sort, order }: Fields, unknown: Set<string>): unknown {
  const direction = String(refuseObjects(order, 'order') || 'asc')
    .trim()
    .toLowerCase();
  if (direction !== 'asc' && direction !== 'desc') refuse(`order must be asc or desc, not ${quoted(order)}`);

  const names = String(refuseObjects(sort, 'sort') || 'title')
    .toLowerCase()
    .split(',')
    .map((name) => name.trim());
  return names
    .filter((name) => name !== '')
    .map((name) => {
      const field = name.replace(/^[+-]\s*/, '');
      const by = field === 'random' ? field : OURS.get(field);
      if (by === undefined) unknown.add(field);
      return { by, descending: name.startsWith('-') !== (direction === 'desc') };
    });
}

/** Reads the limit. Zero and negative numbers mean no limit. */
function readLimit({ limit, limitpercent }: Fields): unknown {
  const songs = readNumber(refuseObjects(limit, 'limit') ?? 0) as number;
  const percent = readNumber(refuseObjects(limitpercent, 'limit') ?? 0) as number;

  // Unlike `songs > 0`, this also passes on what isn't a number, so that `decodeRules` refuses it.
  if (!(songs <= 0)) return { songs };
  return percent <= 0 ? null : { percent: Math.min(100, percent) };
}

// --- writing

/** Writes a file for Navidrome. `readNsp` reads the same rules from it.
 *  @throws PeerError BAD_USAGE for rules that Navidrome has no words for */
export function toNsp({ order, limit, ...group }: Rules, name: string): string {
  const sort = order
    .map(({ by, descending }) => `${descending ? '-' : ''}${by === 'random' ? by : navidromeNameOf(by)}`)
    .join(',');
  const limited = limit === null ? {} : 'songs' in limit ? { limit: limit.songs } : { limitPercent: limit.percent };
  return `${JSON.stringify({ name, ...writeGroup(group), sort, ...limited }, null, 2)}\n`;
}

const writeGroup = (group: Group): Fields =>
  'all' in group ? { all: group.all.map(writeRule) } : { any: group.any.map(writeRule) };

function writeRule(rule: Rule): Fields {
  if (!('field' in rule)) return writeGroup(rule);

  const { field, op, value } = rule;
  const { kind } = fieldOf(field);
  const operator = Object.entries(OPERATORS[kind]).find(([, ours]) => ours === op)?.[0] ?? 'inTheRange';
  if (kind === 'playlist')
    return { [operator]: { path: `${String(value).replace(/[/\\%]/g, encodeURIComponent)}.m3u` } };
  if (field === 'explicit' || field === 'clean') return { [value ? 'is' : 'isNot']: { explicitstatus: field[0] } };

  const name = navidromeNameOf(field);
  if (op === 'exists' || field === 'lyrics') return { isPresent: { [name]: value } };
  if (op === 'atLeast') return { inTheRange: { [name]: [value, OPEN_END] } };
  if (op === 'atMost') return { inTheRange: { [name]: [-OPEN_END, value] } };
  return { [operator]: { [name]: value } };
}
