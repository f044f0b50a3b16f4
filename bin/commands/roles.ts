import { Client } from '../client.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { roleTable } from '../output/status.ts';
import { lookOf } from '../output/table.ts';

export interface RolesOptions extends DataOptions {
  readonly json?: boolean;
}

export async function roles({ json, ...options }: RolesOptions): Promise<void> {
  const current = await (await Client.any(dataFolder(options))).api('GET /api/roles');
  const text = json ? JSON.stringify(current) : roleTable(current, lookOf(process.stdout));
  process.stdout.write(`${text}\n`);
}
