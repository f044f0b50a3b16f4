import { Client } from '../client.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { statusText } from '../output/status.ts';
import { lookOf } from '../output/table.ts';
import { printable } from '../output/text.ts';

export interface StatusOptions extends DataOptions {
  readonly files?: boolean;
  readonly json?: boolean;
}

export async function status({ files, json, ...options }: StatusOptions): Promise<void> {
  const folder = dataFolder(options);
  if (files) {
    const problems = await (await Client.local(folder)).api('GET /api/files');
    const lines = json ? [JSON.stringify(problems)] : problems.map(({ path, reason }) => printable(`${path}: ${reason}`));
    process.stdout.write(lines.length > 0 ? `${lines.join('\n')}\n` : 'All music files on this computer can be shared\n');
    return;
  }
  const current = await (await Client.any(folder)).status();
  const text = json ? JSON.stringify(current) : statusText(current, lookOf(process.stdout));
  process.stdout.write(`${text}\n`);
}
