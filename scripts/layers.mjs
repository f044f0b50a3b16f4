// Checks the structure of the code: the import rules in .dependency-cruiser.cjs, and the size of source folders.
// It calls dependency-cruiser as a library, because its command line refuses odd-numbered Node versions.
import { dirname } from 'node:path';
import { cruise } from 'dependency-cruiser';
import extractDepcruiseOptions from 'dependency-cruiser/config-utl/extract-depcruise-options';
import extractTsConfig from 'dependency-cruiser/config-utl/extract-ts-config';

const SOURCE = ['bin', 'peer', 'discovery', 'storage', 'lib', 'web'];
/** Beyond this, a folder no longer fits on a screen and has probably grown a second subject. */
const FOLDER_FILES_MAX = 32;

const options = await extractDepcruiseOptions('./.dependency-cruiser.cjs');
const tsConfig = extractTsConfig('tsconfig.json');
// Parsing every file takes longer than all other static checks together, so the result is kept until one changes.
const cache = /** @type {const} */ ({ folder: 'build/layers-cache', strategy: 'content' });
const { output } = await cruise([...SOURCE, 'test', 'bench'], { ...options, cache }, undefined, { tsConfig });
if (typeof output === 'string') throw new Error('dependency-cruiser returned a report instead of data');

const problems = output.summary.violations.map(({ rule, from, to, cycle }) =>
  cycle
    ? `import cycle: ${[from, ...cycle.map(({ name }) => name)].join(' -> ')}`
    : `${from} must not import ${to} (${rule.name})`,
);

const folders = output.modules
  .map(({ source }) => source)
  .filter((source) => /\.tsx?$/.test(source) && SOURCE.some((top) => source.startsWith(`${top}/`)))
  .map((source) => dirname(source));
for (const folder of new Set(folders)) {
  const files = folders.filter((each) => each === folder).length;
  if (files > FOLDER_FILES_MAX) problems.push(`${folder}/ holds ${files} files; split it into subfolders`);
}

for (const problem of problems) console.error(problem);
if (problems.length > 0) process.exitCode = 1;
