// The command `explicit`, which shows or changes whether explicit songs play for a person.
import { Client } from '../../client.ts';
import { dataFolder } from '../../options/data-folder.ts';
import type { ProfileOptions } from '../../options/profile.ts';
import { printable } from '../../output/text.ts';
import { tellWritten } from '../../output/user-data.ts';
import { profileOf } from '../../resolve/person.ts';

export async function explicit(wanted: 'on' | 'off' | undefined, options: ProfileOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  const written = wanted && (await client.api('POST /api/explicit', { body: { profile, allowed: wanted === 'on' } }));
  const setting = await client.api('GET /api/explicit', { query: { profile } });
  const lock = setting.locked ? ' Only an owner can turn them on.' : '';
  const text = `Songs tagged as explicit are ${setting.allowed ? 'on' : 'off'} for ${printable(profile)}.${lock}`;
  if (written) tellWritten(options, { ...setting, ...written }, text);
  else process.stdout.write(`${options.json ? JSON.stringify(setting) : text}\n`);
}
