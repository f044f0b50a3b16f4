// Inviting people to a private house.
import { renderUnicodeCompact } from 'uqr';
import { HTTP_PORT_DEFAULT } from '../../lib/text/http-address.ts';
import { findProfile } from '../../lib/user-data/profile-names.ts';
import { comparable, folded } from '../../lib/typed-names.ts';
import { Client } from '../client.ts';
import { confirm } from '../confirm.ts';
import { dataFolder } from '../options/data-folder.ts';
import { runHere } from '../output/advice.ts';
import { hasRoomForQrCode } from '../output/qr-code.ts';
import { lookOf, table } from '../output/table.ts';
import { printable } from '../output/text.ts';
import { tellWritten } from '../output/user-data.ts';
import { nameForAccount } from '../resolve/new-account.ts';
import { accountChoicesOf, type AddOptions, asked, type UserOptions } from './user.ts';

const dayOf = (ms: number): string => new Date(ms).toISOString().slice(0, 10);

/** Warns and asks if the invited person would get the playlists, likes and history that the name already has. */
async function confirmExistingData(client: Client, name: string, options: AddOptions): Promise<void> {
  const known = findProfile(await client.api('GET /api/profiles'), name);
  // A former name, or someone who can already log in, needs no warning, because the peer refuses that invitation.
  if (known === undefined || comparable(known.name) !== comparable(folded(name))) return;
  if ((await client.api('GET /api/users')).some((user) => user.name === known.name)) return;
  process.stderr.write(
    `Warning: whoever opens this link gets the playlists, likes and listening history of ${printable(known.name)}, including private ones. For a different person, choose another name.\n`,
  );
  await confirm('Create the invitation?', options);
}

export async function invite(name: string, options: AddOptions): Promise<void> {
  const choices = accountChoicesOf(options);
  const { made, lan, gatewayName, local } = await asked(options, async (client, passwords) => {
    // Only one prompt at a time can read from the terminal.
    passwords.close();
    const who = await nameForAccount(client, name, options);
    if (!who.samePerson) await confirmExistingData(client, who.name, options);
    return {
      lan: (await client.api('GET /api/addresses'))[0]?.url,
      gatewayName: (await client.api('GET /api/status')).gatewayName,
      local: client.url,
      made: await client.api('POST /api/invitations', { body: { ...who, ...choices } }),
    };
  });
  const url = (lan ?? local) + made.path;
  const sharedUrl = gatewayName ? `http://${gatewayName}:${HTTP_PORT_DEFAULT}${made.path}` : null;
  if (options.json) return void process.stdout.write(`${JSON.stringify({ ...made, url, sharedUrl })}\n`);
  const lines = [
    `Send this link to ${printable(made.name)}. It works once, until ${dayOf(made.expiresAtMs)}:`,
    `  ${url}`,
    ...(lan === undefined ? ['No other device can reach this computer, so the link only opens here.'] : []),
    ...(sharedUrl ? ['While this computer is off, use:', `  ${sharedUrl}`] : []),
    ...(lan !== undefined && hasRoomForQrCode(process.stdout) ? ['', renderUnicodeCompact(url)] : []),
  ];
  process.stdout.write(`${lines.join('\n')}\n`);
}

export async function list(options: UserOptions): Promise<void> {
  const invitations = await (await Client.local(dataFolder(options))).api('GET /api/invitations');
  if (options.json) return void process.stdout.write(`${JSON.stringify(invitations)}\n`);
  if (invitations.length === 0)
    return void process.stdout.write(`No pending invitations. To create one, ${runHere('user invite NAME')}\n`);
  const look = lookOf(process.stdout);
  const columns = [
    { name: 'NAME', share: 1, paint: look.colors.bold },
    { name: 'TYPE', share: 0 },
    { name: 'INVITED BY', share: 1 },
    { name: 'EXPIRES', share: 0 },
  ];
  const rows = invitations.map(({ name, rank, invitedBy, expiresAtMs }) => [name, rank, invitedBy, dayOf(expiresAtMs)]);
  process.stdout.write(`${table(columns, rows, look).join('\n')}\n`);
}

export async function revoke(name: string, options: UserOptions): Promise<void> {
  const body = { invitation: name };
  const written = await asked(options, (client) => client.api('POST /api/invitations/revoke', { body }));
  tellWritten(options, written, printable(`Revoked the invitation for ${name}`));
}
