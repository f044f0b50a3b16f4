// `service uninstall`: stops and removes the service, and leaves the data alone.
import { printable } from '../../output/text.ts';
import { findAccount } from '../../service/account.ts';
import { findInstalled } from '../../service/choose.ts';

export async function uninstall({ user }: { readonly user?: string }): Promise<void> {
  const installed = await findInstalled(await findAccount(user));
  if (!installed) return void process.stdout.write("The service isn't installed.\n");
  const { service, installation } = installed;
  await service.checkAccess();
  await service.stop(installation);
  await service.uninstall();
  process.stdout.write(
    `Removed the ${service.title}. spotify-peer no longer starts automatically.\n` +
      `Your library, playlists and settings are still in ${printable(installation.data)}\n`,
  );
}
