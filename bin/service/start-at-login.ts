// Registers or removes the user's service on behalf of a running peer. Nothing is started or stopped.
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import type { StartAtLogin, StartAtLoginJson } from '../../lib/api/start-at-login.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { PeerError } from '../../lib/errors.ts';
import type { StartOptions } from '../options/start.ts';
import { findAccount } from './account.ts';
import { chooseService, findInstalled } from './choose.ts';
import { jobFor } from './job.ts';
import { nextStart } from './missing-program.ts';
import type { Service } from './service.ts';

/** @throws PeerError if there is no service manager, or if the user has a service that isn't this peer's to change */
async function serviceFor(data: string): Promise<Service> {
  const account = await findAccount();
  const service = chooseService(account, { system: false });
  await service.checkAccess();
  const installed = await findInstalled(account);
  const isOurs = installed?.service.kind === service.kind && installed.installation.data === data;
  // A file that findInstalled doesn't recognise was written by hand.
  if (isOurs || (!installed && !existsSync(service.file))) return service;
  const { file } = installed?.installation ?? service;
  throw new PeerError('EXISTS', `a different service is installed in ${file}; remove it first`);
}

async function stateOf(service: Service): Promise<StartAtLoginJson> {
  const installation = await service.find();
  const isOn = installation !== undefined && (await nextStart({ service, installation })) !== 'never';
  return { state: isOn ? 'on' : 'off', ...(service.kind === 'launchd' && { needsPermissions: true }) };
}

export function startAtLogin(data: string, options: StartOptions): StartAtLogin {
  const queue = new SerialQueue();
  const set = async (isOn: boolean): Promise<StartAtLoginJson> => {
    const service = await serviceFor(data);
    const earlier = await service.find();
    try {
      if (isOn) await service.install(jobFor(data, options));
      else if (earlier) await service.uninstall();
    } catch (error) {
      // A file that was left behind would count as an installed service.
      if (!earlier) await rm(service.file).catch(() => undefined);
      throw error;
    }
    return stateOf(service);
  };
  return {
    get: () => queue.run(() => serviceFor(data).then(stateOf, () => ({ state: 'unavailable' }) as const)),
    set: (isOn) => queue.run(() => set(isOn)),
  };
}
