// The .deb under a real systemd and dpkg, in a virtual machine. The steps inside the machine are in boot.sh.
import { scratch } from '../parts/prepare.ts'; // First, because it needs the network.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { wav } from '../../fixtures/audio.ts';
import { fileEndingIn, ROOT } from '../parts/downloads.ts';
import { boot, createSystem } from '../parts/virtual-machine.ts';

const BOOT_TIMEOUT_MS = 1_200_000;
const steps = readFileSync(join(ROOT, 'test/package/release/boot.sh'), 'utf8');

/** Installs and enables the service before systemd starts, as if that had happened before the last shutdown. */
const INIT = `#!/bin/sh
set -e
export PATH=/usr/sbin:/usr/bin
chown -R anna:anna /home/anna
SUDO_USER=anna dpkg --install /first.deb
systemctl --root=/ enable spotify-peer@anna steps
exec /usr/lib/systemd/systemd
`;
const STEPS_UNIT = `[Unit]
SuccessAction=poweroff-immediate
FailureAction=poweroff-immediate
[Service]
ExecStart=/steps
StandardOutput=tty
[Install]
WantedBy=multi-user.target
`;

/** Repacks the package as version 99.0.0. */
function writeNewerPackage(deb: string, file: string): void {
  const tree = join(scratch, 'newer');
  execFileSync('dpkg-deb', ['--raw-extract', deb, tree]);
  for (const path of [join(tree, 'DEBIAN/control'), join(tree, 'opt/spotify-peer/package.json')])
    writeFileSync(
      path,
      readFileSync(path, 'utf8').replace(/(version\W+)[\w.-]+/i, (_, label) => `${label}99.0.0`),
    );
  execFileSync('dpkg-deb', ['--root-owner-group', '-Znone', '--build', tree, file]);
}

t.test("the .deb's service, from installation to purge", async (t) => {
  const root = join(scratch, 'root');
  createSystem(root, {
    init: INIT,
    steps,
    'etc/systemd/system/steps.service': STEPS_UNIT,
    // The machine has no journal.
    'etc/systemd/system/spotify-peer@.service.d/log.conf': '[Service]\nStandardOutput=append:/tmp/service.log\n',
  });
  mkdirSync(join(root, 'home/anna/Music'), { recursive: true });
  writeFileSync(join(root, 'home/anna/Music/song.wav'), wav({ seconds: 1, tags: { title: 'Voyage' } }));
  const deb = fileEndingIn(join(scratch, 'dist'), '.deb');
  cpSync(deb, join(root, 'first.deb'));
  writeNewerPackage(deb, join(root, 'newer.deb'));

  const output = boot(root, { kernel: join(scratch, 'kernel'), timeoutMs: BOOT_TIMEOUT_MS });
  t.ok(output.includes('systemctl enable --now spotify-peer@anna'), 'installing says what to do next');
  for (const [line, claim] of steps.matchAll(/CONFIRMED ([^']+)/g)) t.ok(output.includes(line), String(claim));
  if (!t.passing()) t.comment(output);
});
