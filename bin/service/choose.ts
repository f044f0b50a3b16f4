// Picks the service manager for this operating system.
import { PeerError } from '../../lib/errors.ts';
import type { Account } from './account.ts';
import { launchdService } from './launchd.ts';
import type { Installed, Service } from './service.ts';
import { systemdSystemService, systemdUserService } from './systemd.ts';
import { windowsService } from './windows.ts';

function ownService(account: Account): Service {
  if (process.platform === 'win32') return windowsService(account);
  return process.platform === 'darwin' ? launchdService(account) : systemdUserService(account);
}

/** @throws PeerError BAD_USAGE */
export function chooseService(account: Account, { system }: { readonly system: boolean }): Service {
  if (!system) return ownService(account);
  if (process.platform !== 'linux') throw new PeerError('BAD_USAGE', '--system only works on Linux; leave it out');
  if (account.uid === 0)
    throw new PeerError('BAD_USAGE', "the service shouldn't run as root; choose an ordinary user with --user NAME");
  if (!/^[\w.-]+$/.test(account.name))
    throw new PeerError('BAD_USAGE', `'${account.name}' can't be part of a systemd unit's name; leave out --system`);
  return systemdSystemService(account);
}

/** The user's service. `service install` makes sure that there is only one. */
export async function findInstalled(account: Account): Promise<Installed | undefined> {
  const services = [ownService(account), ...(process.platform === 'linux' ? [systemdSystemService(account)] : [])];
  for (const service of services) {
    const installation = await service.find();
    if (installation) return { service, installation };
  }
  return undefined;
}
