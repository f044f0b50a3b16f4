// A default folder that moves, as after an upgrade of env-paths, would look to its user like the loss of everything.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import t from 'tap';

const MODULE = new URL('../../../bin/options/data-folder.ts', import.meta.url).href;
const HOME = '/home/ann';

const FOLDERS = [
  ['linux', {}, `${HOME}/.local/share/spotify-peer`],
  ['linux', { XDG_DATA_HOME: '' }, `${HOME}/.local/share/spotify-peer`],
  ['linux', { XDG_DATA_HOME: '/data/', LOCALAPPDATA: '/local' }, '/data/spotify-peer'],
  ['linux', { XDG_DATA_HOME: 'data' }, 'data/spotify-peer'],
  ['linux', { XDG_DATA_HOME: '~/data' }, '~/data/spotify-peer'],
  ['freebsd', { XDG_DATA_HOME: 'data' }, 'data/spotify-peer'],
  ['darwin', { XDG_DATA_HOME: '/data' }, `${HOME}/Library/Application Support/spotify-peer`],
  ['win32', { XDG_DATA_HOME: '/data', APPDATA: '/roaming' }, `${HOME}/AppData/Local/spotify-peer/Data`],
  ['win32', { LOCALAPPDATA: '' }, `${HOME}/AppData/Local/spotify-peer/Data`],
  ['win32', { LOCALAPPDATA: '/local' }, '/local/spotify-peer/Data'],
  ['win32', { LOCALAPPDATA: 'local' }, 'local/spotify-peer/Data'],
] as const;

for (const [platform, variables, folder] of FOLDERS)
  t.test(`on ${platform} with ${JSON.stringify(variables)}, the data stays in ${folder}`, async (t) => {
    // env-paths reads the home folder only once, so each case needs a process.
    const script = `
      const { dataFolder } = await import(${JSON.stringify(MODULE)});
      Object.defineProperty(process, 'platform', { value: '${platform}' });
      process.stdout.write(dataFolder({}));`;
    const env = { HOME, USERPROFILE: HOME, ...variables };
    const printed = execFileSync(process.execPath, ['--input-type=module', '-e', script], { env, encoding: 'utf8' });
    t.equal(printed, join(folder));
  });
