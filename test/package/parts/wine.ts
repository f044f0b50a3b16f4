// A Windows computer under Wine. Its PATH comes from Wine's registry, where there is neither Node nor ffmpeg.
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../lab/lab.ts';

export const windowsPath = (unix: string): string => `Z:${unix.replaceAll('/', '\\')}`;

export async function startWine(host: Host, scratch: string) {
  const prefix = join(scratch, 'wine');
  const env = [
    `WINEPREFIX=${prefix}`,
    'WINEDEBUG=-all',
    'WINEDLLOVERRIDES=mscoree,mshtml,winebrowser.exe,winemenubuilder.exe=',
    `TMPDIR=${scratch}`,
  ];
  mkdirSync(prefix);
  // Wine's server outlives this command, and ends with the lab's process namespace.
  const setUp = '{ wineserver -p && wineboot -i && wine winecfg -v win10; } >/dev/null 2>&1';
  const { code } = await host.exec('env', [...env, 'sh', '-c', setUp]);
  assert.equal(code, 0, "Wine couldn't be set up");
  const users = join(prefix, 'drive_c/users');
  const home = join(
    users,
    readdirSync(users).find((name) => name !== 'Public')!,
  );
  // Wine links this to the real home folder. Only the link is removed.
  const music = join(home, 'Music');
  rmSync(music, { recursive: true, force: true });
  mkdirSync(music);
  return { env, prefix, home, music };
}
