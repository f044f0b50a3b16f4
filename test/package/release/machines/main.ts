// USB disks, Samba, power cuts and systemd, with an ordinary user's service in a virtual machine.
// Usage, as root after a build: node test/package/release/machines/main.ts [GROUP...]
// Needs Debian on x64, installs its tools with apt, and keeps 1.3 GB in /var/cache/spotify-peer-guest.
// Doesn't cover NFS, the kernel's ntfs3 driver, desktop automounting, or drives that lose their own write cache.
import './prepare.ts'; // First, because it needs the network.
import '../../../lab/world.ts';
import assert from 'node:assert/strict';
import { messageOf } from '../../../../lib/errors.ts';
import { createHome, createMachines, type Home, type Trial } from './home.ts';
import { catchUp } from './trials/catch-up.ts';
import { conversion } from './trials/conversion.ts';
import { fileSystems } from './trials/file-systems.ts';
import { fullCopy } from './trials/full-copy.ts';
import { inhibitor } from './trials/inhibitor.ts';
import { manySongs } from './trials/many-songs.ts';
import { powerCut } from './trials/power-cut.ts';
import { pulledDisks } from './trials/pulled-disks.ts';
import { saves } from './trials/saves.ts';
import { service } from './trials/service.ts';
import { share } from './trials/share.ts';
import { within } from './wait.ts';

const GROUPS: Readonly<Record<string, (home: Home, trial: Trial) => Promise<void>>> = {
  inhibitor,
  'file-systems': fileSystems,
  'pulled-disks': pulledDisks,
  saves,
  'full-copy': fullCopy,
  'catch-up': catchUp,
  conversion,
  'many-songs': manySongs,
  'power-cut': powerCut,
  share,
  service,
};
const GROUP_TIMEOUT_MS = 3_600_000;

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(GROUPS);
const chosen = names.map((name) => ({
  name,
  run: GROUPS[name] ?? assert.fail(`there is no group "${name}"; choose from ${Object.keys(GROUPS).join(', ')}`),
}));

const counts = { passed: 0, failed: 0 };
const print = (line: string): void => console.log(`${(performance.now() / 1_000).toFixed().padStart(4)} s  ${line}`);

function fail(claim: string, error: unknown): void {
  counts.failed += 1;
  print(`FAILED ${claim}\n${error instanceof Error ? error.stack : String(error)}`);
}

const trial: Trial = async (claim, check) => {
  try {
    await check();
    counts.passed += 1;
    print(`ok ${claim}`);
  } catch (error) {
    fail(claim, error);
  }
};

const machines = await createMachines();
for (const { name, run } of chosen) {
  print(`== ${name}`);
  const failedBefore = counts.failed;
  let home: Home | undefined;
  try {
    home = await createHome(machines, name, { isReleased: run === conversion });
    await within(GROUP_TIMEOUT_MS, run(home, trial));
  } catch (error) {
    fail(`the rest of ${name}`, error);
  }
  await home?.deskProcess.kill('SIGKILL');
  if (counts.failed > failedBefore)
    console.log(await machines.guest.run('journalctl --identifier=spotify-peer --lines=40').catch(messageOf));
}
await machines.lab.close();
print(`${counts.passed} trials passed, ${counts.failed} failed`);
process.exit(counts.failed > 0 ? 1 : 0);
