// Prints links that log a browser in to this computer.
import { Client } from '../client.ts';
import { type DataOptions, dataFolder } from '../options/data-folder.ts';

export async function login(options: DataOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const link = async (base: string): Promise<string> =>
    new URL((await client.api('POST /api/login-link')).url, base).href;
  process.stdout.write(`${await link(client.url)}\n`);
  // A peer of an earlier version doesn't list its addresses.
  const [lan] = await client.api('GET /api/addresses').catch(() => []);
  // Scripts expect a single link on stdout.
  if (lan && lan.url !== client.url)
    process.stderr.write(`\nFrom another device, use this link:\n${await link(lan.url)}\n`);
}
