// The command `listening`, which shows or changes whether other people can see what a person listens to.
import { Client } from '../client.ts';
import { dataFolder } from '../options/data-folder.ts';
import type { ProfileOptions } from '../options/profile.ts';
import { privacyNotice } from '../output/privacy.ts';
import { printable } from '../output/text.ts';
import { tellWritten } from '../output/user-data.ts';
import { profileOf } from '../resolve/person.ts';

export async function listening(wanted: 'private' | 'visible' | undefined, options: ProfileOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  const written =
    wanted && (await client.api('POST /api/privacy', { body: { profile, privateListening: wanted === 'private' } }));
  const privacy = await client.api('GET /api/privacy', { query: { profile } });
  const text = privacy.privateListening
    ? `${printable(profile)}'s listening is private. ${privacyNotice(privacy)}`
    : `${printable(profile)}'s listening is visible to ${privacy.available ? 'everyone but guests' : 'everyone'}.`;
  if (written) tellWritten(options, { ...privacy, ...written }, text);
  else process.stdout.write(`${options.json ? JSON.stringify(privacy) : text}\n`);
}
