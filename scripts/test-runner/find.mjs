// Finds the test files and checks the runner's lists against them.
import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';

/**
 * @typedef {object} TestFile
 * @property {'unit' | 'browser' | 'lab'} kind
 * @property {string} name base name without the extension, which identifies the file wherever it is moved
 * @property {string} path the compiled file, with forward slashes on every system
 */

/** The subfolders of test/browser hold parts that its test files import. */
const FOLDERS = /** @type {const} */ ([
  { kind: 'unit', folder: 'test/unit', recursive: true },
  { kind: 'browser', folder: 'test/browser', recursive: false },
  { kind: 'lab', folder: 'test/lab/scenarios', recursive: true },
]);
const HELPERS = ['build/test/browser/chromium.js'];

/**
 * Searches the sources, because build/ keeps the output of files that were moved or deleted.
 * @returns {TestFile[]}
 */
export function findTests() {
  return FOLDERS.filter(({ folder }) => existsSync(folder)).flatMap(({ kind, folder, recursive }) =>
    readdirSync(folder, { recursive, encoding: 'utf8' })
      .filter((source) => source.endsWith('.ts'))
      .sort()
      .map((source) => ({
        kind,
        name: basename(source, '.ts'),
        path: join('build', folder, source).replaceAll('\\', '/').replace(/\.ts$/, '.js'),
      }))
      .filter(({ path }) => !HELPERS.includes(path)),
  );
}

/**
 * Reports names that match no file or several. Either would silently change how a test is run.
 * @param {readonly TestFile[]} files
 * @param {import('../test-lists.mjs').Lists} lists
 * @returns {string[]}
 */
export function namingErrors(files, lists) {
  const errors = [];
  for (const [section, listsOfSection] of Object.entries(lists)) {
    const paths = new Map();
    for (const { name, path } of files.filter(({ kind }) => (kind === 'lab') === (section === 'lab'))) {
      if (paths.has(name)) errors.push(`${paths.get(name)} and ${path} have the same base name; rename one of them`);
      paths.set(name, path);
    }
    for (const [list, names] of Object.entries(listsOfSection)) {
      for (const name of names.filter((one) => !paths.has(one))) {
        errors.push(`scripts/test-lists.mjs: "${name}" in ${section}.${list} matches no test file`);
      }
    }
  }
  return errors;
}
