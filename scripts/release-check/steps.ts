// The steps of the release check. Slower checks belong in the soak.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

interface Step {
  readonly name: string;
  readonly command: readonly string[];
  readonly env?: NodeJS.ProcessEnv;
  /** Lists what the step needs and this computer lacks. */
  readonly findMissing?: () => string[];
}

export const HOUSEHOLD = 'test/household/main.ts';
export const MACHINES = 'test/package/release/machines/main.ts';

export const canRunMachines: boolean =
  process.arch === 'x64' && process.getuid?.() === 0 && existsSync('/etc/debian_version');

function missingTools(group: 'all' | 'release'): string[] {
  const packages = execFileSync('.ci/tools', [group, '--missing'], { encoding: 'utf8' }).match(/\S+/g) ?? [];
  return spawnSync('micromamba', ['--version']).error ? [...packages, 'micromamba'] : packages;
}

const suiteStep = (suite: string, group: 'all' | 'release'): Omit<Step, 'name'> => ({
  command: ['scripts/test.mjs', suite],
  env: { CI: 'true' },
  findMissing: () => missingTools(group),
});

export const STEPS: readonly Step[] = [
  { name: 'audio', ...suiteStep('audio', 'all') },
  { name: 'package', ...suiteStep('package', 'all') },
  { name: 'stories', command: [HOUSEHOLD, '1', '40'] },
  {
    name: 'machines',
    command: [MACHINES, 'pulled-disks', 'power-cut'],
    findMissing: () => (canRunMachines ? [] : ['root on Debian for x64']),
  },
  { name: 'speed', command: ['scripts/bench.mjs', 'worst-cases'] },
  { name: 'emulated', ...suiteStep('release', 'release') },
];
