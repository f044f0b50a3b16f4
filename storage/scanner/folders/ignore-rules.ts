// Reads the ignore files of Navidrome and MPD, and matches their patterns as git matches those of .gitignore.
import { basename, dirname, join, relative, sep } from 'node:path';
import ignore, { type Ignore } from 'ignore';
import { codeOf } from '../../../lib/errors.ts';
import {
  IGNORE_FILE_BYTES_MAX,
  IGNORE_PATTERN_CHARACTERS_MAX,
  IGNORE_PATTERN_WILDCARDS_MAX,
} from '../../../lib/limits.ts';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { ALL_PAGES } from '../../../lib/text/code-pages.ts';
import { convert, rawOf } from '../../../lib/text/decode.ts';
import { isUnicode, readUnicode } from '../../../lib/text/unicode.ts';
import { readFile, stat } from '../../gate/fs.ts';
import { IGNORE_FILE_NAMES, type Problem, reasonOf } from './folder.ts';

export interface IgnoreFile {
  readonly folder: string;
  readonly name: string;
  /** Identifies the patterns, so that an edit is noticed. */
  readonly text: string;
  readonly patterns: Ignore;
  /** Whether it stands for its whole folder. It then has no effect in a folder that is shared by name. */
  readonly ignoresAll: boolean;
  /** Why the file, or one of its lines, is not followed. */
  readonly problem?: string | undefined;
}

/** The ignore files that apply in a folder, innermost first. */
export type IgnoreRules = readonly IgnoreFile[];

/** Both programs match case-sensitively. */
const compile = (patterns: readonly string[]): Ignore => ignore({ ignorecase: false }).add(patterns);

function isUsable(pattern: string): boolean {
  if (pattern.length > IGNORE_PATTERN_CHARACTERS_MAX || pattern.includes('\0')) return false;
  if ((pattern.match(/\*+/g)?.length ?? 0) > IGNORE_PATTERN_WILDCARDS_MAX) return false;
  try {
    // The package only builds its regular expression, which may be invalid, at the first match.
    compile([pattern]).test('a');
    return true;
  } catch {
    return false;
  }
}

const isAscii = (text: string): boolean => /^[\0-\x7f]*$/.test(text);

/** A page that loses the letters is left out, because it would turn `*é` into `*`. */
function readingsOf(line: string): string[] {
  if (isAscii(line)) return [line];
  return [...new Set(ALL_PAGES.map((page) => convert(line, page)))].filter((reading) => !isAscii(reading.trim()));
}

/**
 * The readings of each line. A name or two can't reveal their code page, and a wrong guess would share a folder that
 * was meant to be left out. So an old file applies in every page: the wrong readings name nothing that exists.
 */
function linesIn(bytes: Uint8Array): string[][] {
  const lineEnd = /\r\n?|\n/;
  if (isUnicode(bytes))
    return readUnicode(bytes)
      .split(lineEnd)
      .map((line) => [line]);
  return rawOf(bytes)
    .replace(/^\xef\xbb\xbf/, '')
    .split(lineEnd)
    .map(readingsOf);
}

function parse(folder: string, name: string, bytes: Uint8Array): IgnoreFile {
  const isMpd = name === '.mpdignore';
  const patternIn = (reading: string): string[] => {
    const line = reading.normalize().trim();
    if (line === '' || line.startsWith('#')) return [];
    // MPD has no negation, so "!Unsorted" names a folder.
    return [isMpd ? line.replace(/^!/, '\\!') : line];
  };
  const lines = linesIn(bytes).map((readings) => readings.flatMap(patternIn));
  const written = lines.flat();
  const usable = written.filter(isUsable);
  const isBad = (patterns: readonly string[]): boolean => patterns.length > 0 && !patterns.some(isUsable);
  const firstBad = usable.length === written.length ? -1 : lines.findIndex(isBad);
  return {
    folder,
    name,
    text: usable.join('\n'),
    patterns: compile(usable),
    ignoresAll: written.length === 0 ? !isMpd : written.every((line) => /^\*+$/.test(line)),
    problem:
      firstBad < 0 ? undefined : `has an invalid or too complex pattern on line ${firstBad + 1}, which is skipped`,
  };
}

async function read(folder: string, name: string): Promise<IgnoreFile | undefined> {
  const path = pathOnDisk(join(folder, name));
  const unused = { folder, name, text: '', patterns: compile([]), ignoresAll: false };
  try {
    const stats = await stat(path);
    if (!stats.isFile()) return undefined;
    if (stats.size > IGNORE_FILE_BYTES_MAX)
      return { ...unused, problem: `is not followed because it is larger than ${IGNORE_FILE_BYTES_MAX / 1_024} KiB` };
    return parse(folder, name, stats.size === 0 ? new Uint8Array() : await readFile(path));
  } catch (error) {
    const code = codeOf(error) ?? '';
    if (['ENOENT', 'ELOOP'].includes(code)) return undefined;
    if (['EACCES', 'EPERM'].includes(code))
      return { ...unused, problem: `is not followed because it ${reasonOf(error)}` };
    throw error;
  }
}

/** @param names entries of the folder @throws the errors of the disk */
export async function readIgnoreFiles(folder: string, names: readonly string[]): Promise<IgnoreFile[]> {
  const present = IGNORE_FILE_NAMES.filter((name) => names.includes(name));
  return (await Promise.all(present.map((name) => read(folder, name)))).filter((file) => file !== undefined);
}

export const problemsOf = (files: readonly IgnoreFile[]): Problem[] =>
  files.flatMap(({ folder, name, problem }) => (problem ? { path: join(folder, name), reason: problem } : []));

/** The rules for a folder's entries. @param own its ignore files @param inherited the rules of its parent */
export const rulesWith = (own: readonly IgnoreFile[], inherited: IgnoreRules): IgnoreRules =>
  own.length === 0 ? inherited : [...own.filter(({ ignoresAll }) => !ignoresAll), ...inherited];

export const areSameRules = (a: IgnoreRules, b: IgnoreRules): boolean =>
  a.length === b.length &&
  a.every(({ folder, name, text }, i) => folder === b[i]!.folder && name === b[i]!.name && text === b[i]!.text);

/** The ignore file that leaves out a whole folder. @param own its ignore files @param inherited the rules of its
 *  parent */
export function ignorerOf(folder: string, own: readonly IgnoreFile[], inherited: IgnoreRules): IgnoreFile | undefined {
  return own.find(({ ignoresAll }) => ignoresAll) ?? matcherIn(dirname(folder), inherited)(`${basename(folder)}/`);
}

/** @returns a function that finds the ignore file that leaves out an entry. A subfolder's name ends with a slash. */
export function matcherIn(folder: string, rules: IgnoreRules): (name: string) => IgnoreFile | undefined {
  const matchers = rules.map((file) => {
    const parents = folder === file.folder ? [] : relative(file.folder, folder).split(sep);
    // The folders on the way have been decided, possibly by another file, so they must not match again.
    const exceptions = parents.map((_, depth) => `!/${'*/'.repeat(depth + 1)}`);
    // An instance caches every path that it has seen, so each folder gets its own.
    return { file, parents, patterns: compile([]).add(file.patterns).add(exceptions) };
  });
  return (name) => {
    for (const { file, parents, patterns } of matchers) {
      const { ignored, unignored } = patterns.test([...parents, name].join('/').normalize());
      if (ignored || unignored) return ignored ? file : undefined;
    }
    return undefined;
  };
}
