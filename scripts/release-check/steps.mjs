// The steps of the release check. Slower checks belong in the soak.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

/**
 * @typedef {object} Step
 * @property {string} name
 * @property {string[]} command
 * @property {NodeJS.ProcessEnv} [env]
 * @property {() => string[]} [findMissing] lists what the step needs and this computer lacks
 */

export const HOUSEHOLD = 'test/household/main.ts';
export const MACHINES = 'test/package/release/machines/main.ts';

export const canRunMachines = process.arch === 'x64' && process.getuid?.() === 0 && existsSync('/etc/debian_version');

/** @param {string[]} programs */
const missingPrograms = (...programs) => programs.filter((program) => spawnSync(program, ['--version']).error);

/** @param {'all' | 'release'} group */
const missingTools = (group) => [
  ...(execFileSync('.ci/tools', [group, '--missing'], { encoding: 'utf8' }).match(/\S+/g) ?? []),
  ...missingPrograms('micromamba'),
];

/** @type {readonly Step[]} */
export const STEPS = [
  { name: 'full', command: ['scripts/test-all.mjs'], env: { CI: 'true' }, findMissing: () => missingTools('all') },
  { name: 'stories', command: [HOUSEHOLD, '1', '40'] },
  {
    name: 'machines',
    command: [MACHINES, 'pulled-disks', 'power-cut'],
    findMissing: () => (canRunMachines ? [] : ['root on Debian for x64']),
  },
  {
    name: 'phone-walk',
    command: ['scripts/test.mjs', 'test/browser/away-walk.ts'],
    env: { CI: 'true', SPOTIFY_PEER_LONG: '1' },
    findMissing: () => missingPrograms('chromium', 'ffmpeg'),
  },
  { name: 'speed', command: ['scripts/bench.mjs', 'worst-cases'] },
  {
    name: 'emulated',
    command: ['scripts/test.mjs', 'release'],
    env: { CI: 'true', TAP_TIMEOUT: '2400' },
    findMissing: () => missingTools('release'),
  },
];
