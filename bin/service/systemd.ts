// Manages the service through systemd, either in a user's own service manager or in the system's.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import { commandFor } from '../output/advice.ts';
import { keepWhole } from '../output/wrap.ts';
import { type Account, isRoot, standardData } from './account.ts';
import { reasonIn } from './failure.ts';
import type { Service } from './service.ts';
import { commandInUnit, systemUnit, userUnit } from './systemd-unit.ts';
import { readUnit, runTool, tryTool, writeUnit } from './tools.ts';

interface Unit {
  readonly scope: '--user' | '--system';
  readonly name: string;
  readonly file: string;
}

/** Empty if systemd can't be reached. */
async function propertiesOf({ scope, name }: Unit): Promise<Partial<Record<string, string>>> {
  const text = await tryTool(
    'systemctl',
    scope,
    'show',
    '--property=ActiveState,SubState,UnitFileState,FragmentPath',
    name,
  );
  return Object.fromEntries([...(text ?? '').matchAll(/^(\w+)=(.*)$/gm)].map(([, key, value]) => [key, value]));
}

const isEnabled = async (unit: Unit): Promise<boolean> => (await propertiesOf(unit)).UnitFileState === 'enabled';

const isReachable = async (scope: Unit['scope']): Promise<boolean> =>
  (await tryTool('systemctl', scope, 'show', '--property=Version')) !== undefined;

const noSystemd = (): PeerError =>
  new PeerError(
    'UNSUPPORTED',
    `this computer doesn't run systemd; set up your init system to start it at boot with: ${commandFor('start')}`,
  );

async function enable({ scope, name, file }: Unit, text: string): Promise<void> {
  await writeUnit(file, text);
  await runTool('systemctl', scope, 'daemon-reload');
  await runTool('systemctl', scope, 'enable', name);
}

function controlsOf(unit: Unit): Pick<Service, 'file' | 'uninstall' | 'start' | 'stop' | 'activity' | 'logs'> {
  const { scope, name, file } = unit;
  const journal = `${scope === '--user' ? '--user-unit' : '--unit'}=${name}`;
  return {
    file,
    async uninstall() {
      await runTool('systemctl', scope, 'disable', name);
      await tryTool('systemctl', scope, 'reset-failed', name);
      await rm(file, { force: true });
      await runTool('systemctl', scope, 'daemon-reload');
    },
    start: async () => void (await runTool('systemctl', scope, 'start', name)),
    stop: async () => void (await runTool('systemctl', scope, 'stop', name)),
    async activity() {
      const { ActiveState, SubState } = await propertiesOf(unit);
      if (ActiveState !== 'failed' && !SubState?.startsWith('auto-restart'))
        return { running: ActiveState === 'active' || ActiveState === 'activating' };
      const log = await tryTool('journalctl', journal, '--lines=6', '--output=cat', '--no-pager');
      return { running: false, problem: reasonIn(log ?? '') ?? 'it stopped unexpectedly' };
    },
    logs: () => keepWhole(`journalctl ${journal}`),
  };
}

export function systemdUserService(account: Account): Service {
  const config = (account.isCurrent && process.env.XDG_CONFIG_HOME) || join(account.home, '.config');
  const name = 'spotify-peer.service';
  const unit: Unit = { scope: '--user', name, file: join(config, 'systemd', 'user', name) };
  return {
    ...controlsOf(unit),
    kind: 'systemd-user',
    title: `systemd user service ${name}`,
    render: userUnit,
    find: () => readUnit(unit.file, commandInUnit),
    async checkAccess() {
      if (!account.isCurrent)
        throw new PeerError('BAD_USAGE', `run this as ${account.name}, without sudo, to manage a user service`);
      if (await isReachable('--user')) return;
      if (!(await isReachable('--system'))) throw noSystemd();
      throw new PeerError(
        'UNSUPPORTED',
        `can't reach systemd's user manager; log in directly as ${account.name}, or use sudo and --system`,
      );
    },
    async install(job) {
      await enable(unit, userUnit(job));
      return { file: unit.file, data: job.data };
    },
    // Lingering starts the user's services at boot. Some systems only let an administrator turn it on.
    tryStartingAtBoot: () => tryTool('loginctl', '--no-ask-password', 'enable-linger'),
    async startsAt() {
      if (!(await isEnabled(unit))) return 'never';
      const linger = await tryTool('loginctl', 'show-user', '--property=Linger', '--value', account.name);
      return linger?.trim() === 'yes' ? 'boot' : 'login';
    },
  };
}

export function systemdSystemService(account: Account): Service {
  const name = `spotify-peer@${account.name}.service`;
  const unit: Unit = { scope: '--system', name, file: join('/etc/systemd/system', name) };
  return {
    ...controlsOf(unit),
    kind: 'systemd-system',
    title: `systemd system service ${name}`,
    render: systemUnit,
    async find() {
      const { FragmentPath: file, UnitFileState, ActiveState } = await propertiesOf(unit);
      if (!file) return undefined;
      // A package's template exists for every user, so it only counts for those who use it.
      const isInUse = UnitFileState === 'enabled' || ActiveState === 'active' || ActiveState === 'activating';
      return (await readUnit(file, commandInUnit)) ?? (isInUse ? { file, data: standardData(account) } : undefined);
    },
    async checkAccess() {
      if (!(await isReachable('--system'))) throw noSystemd();
      if (!isRoot()) throw new PeerError('FORBIDDEN', `only root can change ${name}; run this again with sudo`);
    },
    async install(job) {
      await enable(unit, systemUnit(job));
      return { file: unit.file, data: job.data };
    },
    startsAt: async () => ((await isEnabled(unit)) ? 'boot' : 'never'),
  };
}
