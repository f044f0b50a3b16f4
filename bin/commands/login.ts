// Prints links that log a browser in to this computer.
import { Client } from '../client.ts';
import { type DataOptions, dataFolder } from '../options/data-folder.ts';

export const loginLink = async (client: Client, base = client.url): Promise<string> =>
  new URL((await client.api('POST /api/login-link')).url, base).href;

/** Prints to stderr, because scripts expect a single link on stdout. */
export async function printLanLink(client: Client): Promise<void> {
  // Releases before 0.3 don't list their addresses.
  const [lan] = await client.api('GET /api/addresses').catch(() => []);
  if (lan && lan.url !== client.url)
    process.stderr.write(`\nFrom another device, use this link:\n${await loginLink(client, lan.url)}\n`);
}

export async function login(options: DataOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  process.stdout.write(`${await loginLink(client)}\n`);
  await printLanLink(client);
}
