// The steps of the release check, which should take an hour beside the full pass. Slower checks belong in the soak.

/**
 * @typedef {object} Step
 * @property {string} name
 * @property {string[]} command
 * @property {NodeJS.ProcessEnv} [env]
 * @property {readonly string[]} covers the files and folders whose change voids a pass
 */

export const HOUSEHOLD = 'build/test/household/main.js';
export const MACHINES = 'build/test/package/release/machines/main.js';

const BUNDLING = ['scripts/bundle.mjs', 'scripts/external.mjs', 'scripts/notices.mjs'];
const PRODUCT = ['bin', 'discovery', 'lib', 'peer', 'storage', 'web', 'package.json', 'tsconfig.json', ...BUNDLING];
const PACKAGING = ['scripts/package.mjs', 'scripts/package', 'bin/service', 'bin/commands/service', ...BUNDLING];
const SHARED_TEST_CODE = ['test/fixtures', 'test/lab'];

/** @type {Step} */
export const FULL_STEP = {
  name: 'full',
  command: ['scripts/test-all.mjs'],
  env: { CI: 'true' },
  covers: [...PRODUCT, 'test', 'scripts', 'bench'],
};

/** @type {readonly Step[]} */
export const STEPS = [
  FULL_STEP,
  {
    name: 'stories',
    command: [HOUSEHOLD, '1', '40'],
    covers: [...PRODUCT, ...SHARED_TEST_CODE, 'test/household', 'test/sim'],
  },
  {
    name: 'machines',
    command: [MACHINES, 'pulled-disks', 'power-cut'],
    covers: [...PRODUCT, ...PACKAGING, ...SHARED_TEST_CODE, 'test/package'],
  },
  {
    name: 'phone-walk',
    command: ['scripts/test.mjs', 'test/browser/away-walk.ts'],
    env: { CI: 'true', SPOTIFY_PEER_LONG: '1' },
    covers: [...PRODUCT, ...SHARED_TEST_CODE, 'test/browser'],
  },
  {
    name: 'speed',
    command: ['scripts/bench.mjs', 'worst-cases'],
    covers: [...PRODUCT, ...SHARED_TEST_CODE, 'bench'],
  },
  {
    name: 'emulated',
    command: ['scripts/test.mjs', 'release'],
    env: { CI: 'true', TAP_TIMEOUT: '2400' },
    covers: [...PACKAGING, 'test/package'],
  },
];
