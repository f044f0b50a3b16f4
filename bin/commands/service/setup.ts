// `service setup`: what the Windows installer runs before and after it replaces the program.
import { dataFolder } from '../../options/data-folder.ts';
import { findAccount } from '../../service/account.ts';
import { findInstalled } from '../../service/choose.ts';
import { ownCommand } from '../../service/job.ts';
import { readJob } from '../../service/windows.ts';
import { stopPeer } from '../stop.ts';

/** Stops whichever version is running. @param options.login whether to take over its service, or remove it */
export async function setup({ login }: { readonly login?: boolean }): Promise<void> {
  const installed = await findInstalled(await findAccount());
  await stopPeer(dataFolder({}));
  if (!installed) return;
  const { service, installation } = installed;
  await service.stop(installation);
  await stopPeer(installation.data);
  if (login === false) await service.uninstall();
  // The service keeps its data folder and options.
  if (login) await service.install({ ...(await readJob(installation)), command: ownCommand() });
}
