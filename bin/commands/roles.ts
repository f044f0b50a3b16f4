import { Client } from '../client.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { remoteMembers, ROLES_PER_LOCATION } from '../output/locations.ts';
import { roleTable } from '../output/status.ts';
import { lookOf } from '../output/table.ts';

export interface RolesOptions extends DataOptions {
  readonly json?: boolean;
}

export async function roles({ json, ...options }: RolesOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const current = await client.api('GET /api/roles');
  const text = json ? JSON.stringify(current) : roleTable(current, lookOf(process.stdout));
  process.stdout.write(`${text}\n`);
  if (!json && remoteMembers(await client.status()).length > 0) {
    process.stdout.write(`\nThese are the roles on this local network; ${ROLES_PER_LOCATION}.\n`);
  }
}
