// Checks the structure of the code: the import rules in .dependency-cruiser.cjs, and cycles between folders.
// It calls dependency-cruiser as a library, because its command line refuses odd-numbered Node versions.
import { dirname } from 'node:path';
import { cruise } from 'dependency-cruiser';
import extractDepcruiseOptions from 'dependency-cruiser/config-utl/extract-depcruise-options';
import extractTsConfig from 'dependency-cruiser/config-utl/extract-ts-config';

const SOURCE = ['bin', 'peer', 'discovery', 'storage', 'lib', 'web'];
/** In these trees, no folder may import one that imports it back, not even its own subfolder. */
const ACYCLIC = /^(peer|web)\//;
/** Between two features, each counts as one folder, so that a cycle can't hide in their subfolders. */
const FEATURE = /^peer\/features\/[^/]+(?=\/)/;

const options = await extractDepcruiseOptions('./.dependency-cruiser.cjs');
const tsConfig = extractTsConfig('tsconfig.json');
// Parsing every file takes longer than all other static checks together, so the result is kept until one changes.
const cache = { folder: 'build/layers-cache', strategy: 'content' } as const;
const { output } = await cruise([...SOURCE, 'test', 'bench'], { ...options, cache }, undefined, { tsConfig });
if (typeof output === 'string') throw new Error('dependency-cruiser returned a report instead of data');

const problems = output.summary.violations.map(({ rule, from, to, cycle }) =>
  cycle
    ? `import cycle: ${[from, ...cycle.map(({ name }) => name)].join(' -> ')}`
    : `${from} must not import ${to} (${rule.name})`,
);

function foldersOf(source: string, imported: string): [from: string, to: string] {
  const from = FEATURE.exec(source)?.[0];
  const to = FEATURE.exec(imported)?.[0];
  return from && to && from !== to ? [from, to] : [dirname(source), dirname(imported)];
}

/** For each folder, the folders that it imports, with one example each. */
const folderImports = new Map<string, Map<string, string>>();
for (const { source, dependencies } of output.modules) {
  for (const { resolved } of dependencies) {
    const [from, to] = foldersOf(source, resolved);
    if (from === to || !ACYCLIC.test(source) || !ACYCLIC.test(resolved)) continue;
    folderImports.getOrInsertComputed(from, () => new Map()).set(to, `${source} imports ${resolved}`);
  }
}

const visited = new Set<string>();
/** @param path the imports that led to `folder` */
function findFolderCycles(folder: string, path: readonly { from: string; example: string }[]): void {
  const start = path.findIndex(({ from }) => from === folder);
  if (start >= 0) problems.push(['folder cycle:', ...path.slice(start).map(({ example }) => example)].join('\n  '));
  if (visited.has(folder)) return;
  visited.add(folder);
  for (const [to, example] of folderImports.get(folder) ?? [])
    findFolderCycles(to, [...path, { from: folder, example }]);
}
for (const folder of folderImports.keys()) findFolderCycles(folder, []);

for (const problem of problems) console.error(problem);
if (problems.length > 0) process.exitCode = 1;
