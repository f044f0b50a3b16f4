// A computer in qemu, on the cable of one of the lab's hosts. It is controlled through SSH and qemu's monitor.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { SerialQueue } from '../../../../lib/async/serial-queue.ts';
import type { Host } from '../../../lab/lab.ts';
import type { Result } from '../../../lab/machine.ts';
import type { Running } from '../../../lab/running.ts';
import { scratch, system } from './prepare.ts';
import { filesIn } from './songs.ts';
import { eventually, HANG_MS } from './wait.ts';

export const GUEST_ADDRESS = '10.99.0.100';
const MONITOR = join(scratch, 'monitor');
const KERNEL_OPTIONS =
  'console=ttyS0 quiet panic=-1 net.ifnames=0 mitigations=off norandmaps cryptomgr.notests usb-storage.delay_use=0';
const SSH_OPTIONS = ['BatchMode=yes', 'StrictHostKeyChecking=no', 'UserKnownHostsFile=/dev/null', 'LogLevel=error'];

export class Guest {
  readonly #host: Host;
  #qemu: Running | undefined;
  /** qemu's ID for each disk that is plugged in, by serial number. */
  readonly #devices = new Map<string, string>();
  readonly #monitorQueue = new SerialQueue();
  #plugs = 0;
  #boots = 0;

  private constructor(host: Host) {
    this.#host = host;
  }

  static async create(host: Host): Promise<Guest> {
    const wiring = [
      'link add lan up type bridge forward_delay 0 mcast_snooping 0',
      'tuntap add tap0 mode tap',
      'link set tap0 master lan up',
      'address flush dev eth0',
      'link set eth0 master lan',
      `address add ${host.address}/24 dev lan`,
    ];
    await host.run('ip', ['-batch', '-'], `${wiring.join('\n')}\n`);
    return new Guest(host);
  }

  get isOn(): boolean {
    return this.#qemu !== undefined && this.#qemu.ended === undefined;
  }

  /** Starts without any USB disks. */
  async boot(): Promise<void> {
    const args = [
      ...'-accel tcg -m 2048 -nodefaults -no-reboot -display none -serial stdio -device qemu-xhci,p3=8'.split(' '),
      ...['-kernel', join(system, 'vmlinuz'), '-initrd', join(system, 'initrd')],
      ...['-append', `${KERNEL_OPTIONS} address=${GUEST_ADDRESS}`],
      // Only the guest loses power, so qemu needn't sync what it has written.
      ...['-drive', `file=${scratch}/root.img,format=raw,if=virtio,cache=unsafe`],
      ...['-drive', `file=${scratch}/program.img,format=raw,if=virtio,readonly=on`],
      ...['-nic', 'tap,ifname=tap0,script=no,downscript=no,model=virtio-net-pci'],
      ...['-qmp', `unix:${MONITOR},server,nowait`],
    ];
    this.#boots += 1;
    this.#devices.clear();
    this.#qemu = this.#host.spawn('qemu-system-x86_64', args, { name: 'qemu' });
    await eventually(
      'the guest has booted',
      () => this.#ssh('root', 'systemctl is-system-running --wait'),
      ({ stdout }) => /running|degraded/.test(stdout) || !this.isOn,
    );
    assert(this.isOn, this.#qemu.tail());
  }

  async cutPower(): Promise<void> {
    await this.#qemu?.kill('SIGKILL');
  }

  async shutDown(): Promise<void> {
    await this.#ssh('root', 'systemctl poweroff');
    await eventually('the guest has shut down', async () => !this.isOn, Boolean);
  }

  /** Runs a shell script that has to succeed, as root by default. */
  async run(script: string, { user = 'root', input = '' } = {}): Promise<string> {
    const { code, stdout, stderr } = await this.#ssh(user, `set -e; export LANG=C.UTF-8; ${script}`, input);
    assert.equal(code, 0, `${script}\n${stdout}${stderr}`);
    return stdout.trim();
  }

  /** Waits until a shell command succeeds. */
  async until(condition: string): Promise<void> {
    // It pauses by reading from a silent pipe, because starting `sleep` takes a tenth of a second of the processor.
    await this.run(`exec 3<> <(:); until ${condition}; do read -t 0.3 -u 3 || true; done`);
  }

  async writeFiles(folder: string, files: readonly { name: string; bytes: Buffer }[]): Promise<void> {
    const lines = files.map(({ name, bytes }) => `base64 -d >"${name}" <<END\n${bytes.toString('base64')}\nEND\n`);
    await this.run(`mkdir -p "${folder}"; cd "${folder}"; sh -e; sync -- * . ..; sync -f .`, { input: lines.join('') });
  }

  /** The contents of all files below a folder, by path. */
  async readFiles(folder: string): Promise<Map<string, Buffer>> {
    const archive = await this.run(`cd ${folder}; tar --create --hard-dereference . | base64`);
    const copy = mkdtempSync(join(this.#host.directory, 'files-'));
    execFileSync('tar', ['--extract', '--touch'], { cwd: copy, input: Buffer.from(archive, 'base64') });
    return filesIn(copy);
  }

  async plug(serial: string, image: string): Promise<void> {
    const id = `usb${++this.#plugs}`;
    await this.#monitor(`drive_add 0 if=none,id=${id}-drive,file=${image},format=raw,cache=unsafe`);
    await this.#monitor(`device_add usb-storage,id=${id},drive=${id}-drive,serial=${serial}`);
    this.#devices.set(serial, id);
  }

  /** 0 means no limit. */
  limitWrites(serial: string, { bytesPerSecond = 0, perSecond = 0 }): Promise<void> {
    const drive = `${this.#devices.get(serial)}-drive`;
    return this.#monitor(`block_set_io_throttle ${drive} 0 0 ${bytesPerSecond} 0 0 ${perSecond}`);
  }

  async unplug(serial: string): Promise<void> {
    await this.#monitor(`device_del ${this.#devices.get(serial)}`);
    this.#devices.delete(serial);
  }

  async unplugAll(): Promise<void> {
    for (const serial of this.#devices.keys()) await this.unplug(serial);
  }

  #monitor(line: string): Promise<void> {
    return this.#monitorQueue.run(() => this.#send(line));
  }

  async #send(line: string): Promise<void> {
    const socket = connect(MONITOR);
    socket.write(JSON.stringify({ execute: 'qmp_capabilities' }));
    socket.write(JSON.stringify({ execute: 'human-monitor-command', arguments: { 'command-line': line }, id: 1 }));
    for await (const text of createInterface({ input: socket })) {
      const answer = JSON.parse(text) as { id?: number; return?: string };
      if (answer.id === undefined) continue;
      socket.destroy();
      return assert.match(answer.return ?? text, /^(OK\s*)?$/);
    }
    assert.fail(`qemu didn't answer ${line}`);
  }

  #ssh(user: string, script: string, input = ''): Promise<Result> {
    // Logging in takes seconds, so root stays logged in.
    const sharing = ['ControlMaster=auto', 'ControlPersist=yes', `ControlPath=${scratch}/ssh-${this.#boots}`];
    const options = [...SSH_OPTIONS, ...(user === 'root' ? sharing : [])].flatMap((option) => ['-o', option]);
    const args = ['-F', 'none', '-i', join(system, 'key'), ...options, `${user}@${GUEST_ADDRESS}`, script];
    return this.#host.exec('ssh', args, { input, timeoutMs: HANG_MS });
  }
}
