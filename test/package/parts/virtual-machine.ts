// A minimal Linux with this computer's systemd and dpkg, which qemu boots from memory without a network card.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const PROGRAMS = [
  '/usr/lib/systemd/systemd',
  ...'cat chown diff dpkg dpkg-deb dpkg-split find grep id readlink rm setpriv sh sleep systemctl tar'
    .split(' ')
    .map((name) => `/usr/bin/${name}`),
  // dpkg refuses to work without these two.
  '/sbin/ldconfig',
  '/sbin/start-stop-daemon',
];

/** The package's dependencies are copied in as files, so dpkg has to be told that they are there. */
const installed = (name: string): string =>
  `Package: ${name}\nStatus: install ok installed\nVersion: 99\nArchitecture: amd64\nMaintainer: nobody\nDescription: copied\n\n`;

const FILES = {
  'etc/passwd': 'root:x:0:0::/root:/bin/sh\nanna:x:1000:1000::/home/anna:/bin/sh\n',
  'etc/group': 'root:x:0:\nanna:x:1000:\n',
  'etc/systemd/system/sysinit.target': '[Unit]\n',
  'etc/systemd/system/basic.target': '[Unit]\n',
  'etc/systemd/system/multi-user.target': '[Unit]\n',
  'var/lib/dpkg/status': installed('libc6') + installed('libstdc++6') + installed('libatomic1'),
  'var/lib/dpkg/info/libc6.list': '',
  'var/lib/dpkg/info/libstdc++6.list': '',
  'var/lib/dpkg/info/libatomic1.list': '',
};

/** Writes the system into `root`, together with executable `files` by their paths. */
export function createSystem(root: string, files: Readonly<Record<string, string>>): void {
  const folders = 'usr/bin usr/sbin usr/lib usr/lib64 proc sys dev run tmp root var/tmp var/lib/dpkg/updates';
  for (const folder of folders.split(' ')) mkdirSync(join(root, folder), { recursive: true });
  for (const name of ['bin', 'sbin', 'lib', 'lib64']) symlinkSync(`usr/${name}`, join(root, name));

  // Node needs parts of the C library that none of the programs use.
  const parts = ['libdl.so.2', 'libpthread.so.0', 'librt.so.1', 'libm.so.6', 'libresolv.so.2'];
  const { stdout } = spawnSync('ldd', PROGRAMS, { encoding: 'utf8' });
  const libraries = [
    ...(stdout.match(/\/\S+(?= \(0x)/g) ?? []),
    ...parts.map((name) => `/lib/x86_64-linux-gnu/${name}`),
  ];
  for (const path of new Set([...PROGRAMS, ...libraries, '/etc/os-release']))
    cpSync(path, join(root, path), { dereference: true });

  for (const [path, text] of Object.entries({ ...FILES, ...files })) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  }
}

/**
 * Runs `/init` and waits until the machine powers off.
 * @param options.kernel an unpacked kernel package
 * @returns what it printed on its console
 */
export function boot(root: string, options: { readonly kernel: string; readonly timeoutMs: number }): string {
  const initrd = `${root}.cpio`;
  execFileSync('sh', ['-c', 'find . | cpio --create --format=newc --owner=0:0 --quiet >"$0"', initrd], { cwd: root });
  const image = readdirSync(join(options.kernel, 'boot')).find((name) => name.startsWith('vmlinuz')) as string;
  const machine = ['-m', '3072', '-cpu', 'max', '-nic', 'none', '-nographic', '-no-reboot'];
  const system = ['-kernel', join(options.kernel, 'boot', image), '-initrd', initrd];
  const args = [...machine, ...system, '-append', 'console=ttyS0 quiet panic=-1 systemd.unit=multi-user.target'];
  const { stdout, stderr } = spawnSync('qemu-system-x86_64', args, { encoding: 'utf8', timeout: options.timeoutMs });
  return (stdout + stderr).replaceAll('\r', '');
}
