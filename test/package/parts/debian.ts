// Downloads Debian packages for the checks and unpacks them, without changing what is installed on this computer.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Skip } from './downloads.ts';

/** Debian 13 is the first release with a recent enough Node. */
const SUITE = 'trixie';
const KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg';
const DOWNLOAD_TIMEOUT_MS = 600_000;

function apt(program: string, args: readonly string[], cwd?: string): string {
  const { status, stdout, stderr } = spawnSync(program, args, { cwd, encoding: 'utf8', timeout: DOWNLOAD_TIMEOUT_MS });
  if (status !== 0) throw new Skip(`${program} failed: ${stderr?.trim().split('\n')[0] ?? 'it is not installed'}`);
  return stdout;
}

function unpack(packages: string, root: string): void {
  for (const name of readdirSync(packages).filter((each) => each.endsWith('.deb')))
    execFileSync('dpkg-deb', ['--extract', join(packages, name), root]);
}

/** The first Debian mirror in this computer's apt configuration. */
export function debianMirror(): { readonly mirror: string; readonly suite: string } {
  const targets = apt('apt-get', ['indextargets', '--format', '$(REPO_URI) $(CODENAME)', 'Label: Debian']);
  const [mirror, suite] = targets.split(/\s/);
  if (!mirror || !suite) throw new Skip('needs a Debian mirror; run apt-get update');
  return { mirror, suite };
}

/** Unpacks a kernel into `root`, by default the one that Debian builds for virtual machines. */
export function fetchKernel(root: string, name = 'linux-image-cloud-amd64'): void {
  const kernel = /Depends: (linux-image-\S+)/.exec(apt('apt-cache', ['depends', name]))?.[1];
  if (kernel === undefined) throw new Skip(`needs Debian's ${name}; run apt-get update`);
  mkdirSync(root);
  apt('apt-get', ['download', kernel], root);
  unpack(root, root);
}

/** Unpacks Debian's arm64 Node and everything it depends on, including the C library, into `root`. The official Node also
 *  needs libatomic. */
export function fetchArm64System(root: string): void {
  const { mirror } = debianMirror();
  const state = `${root}-apt`;
  for (const folder of ['lists/partial', 'archives/partial']) mkdirSync(join(state, folder), { recursive: true });
  writeFileSync(join(state, 'status'), '');
  writeFileSync(join(state, 'sources.list'), `deb [signed-by=${KEYRING}] ${mirror} ${SUITE} main\n`);
  const options = [
    `Dir::Etc::SourceList=${state}/sources.list`,
    'Dir::Etc::SourceParts=-',
    `Dir::State::Lists=${state}/lists`,
    `Dir::State::Status=${state}/status`,
    `Dir::Cache=${state}`,
    'APT::Architecture=arm64',
    'APT::Architectures=arm64',
  ].flatMap((option) => ['-o', option]);
  apt('apt-get', [...options, 'update']);
  apt('apt-get', [
    ...options,
    'install',
    '--yes',
    '--download-only',
    '--no-install-recommends',
    'nodejs',
    'libatomic1',
  ]);
  unpack(join(state, 'archives'), root);
}
