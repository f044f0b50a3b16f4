// Manages the people of a private house: their accounts, and the passwords of their music apps.
import type { UserJson } from '../../lib/api/users.ts';
import { PeerError } from '../../lib/errors.ts';
import { Client } from '../client.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { NoAnswerError, Passwords } from '../options/passwords.ts';
import { commandFor, runHere } from '../output/advice.ts';
import { warnOfLockedPeople } from '../output/locked-people.ts';
import { lookOf, table } from '../output/table.ts';
import { printable } from '../output/text.ts';
import { tellWritten } from '../output/user-data.ts';
import { nameForAccount } from '../resolve/new-account.ts';
import { defaultPerson } from '../resolve/person.ts';

export interface UserOptions extends DataOptions {
  readonly json?: boolean;
  readonly passwordStdin?: boolean;
  /** The person to log in as. Without one, the command uses this computer's own login. */
  readonly as?: string;
}

export interface AddOptions extends UserOptions {
  readonly owner?: boolean;
  readonly guest?: boolean;
  readonly days?: string;
  readonly yes?: boolean;
}

const WHOLE = /^[1-9]\d{0,3}$/;

/** Runs `work` with a client that is logged in as the --as person, or else as this computer. The person's login is only
 *  kept in this process. */
export async function asked<T>(
  { as, passwordStdin = false, ...options }: UserOptions,
  work: (client: Client, passwords: Passwords) => Promise<T>,
): Promise<T> {
  const machine = await Client.local(dataFolder(options));
  using passwords = new Passwords({ fromStdin: passwordStdin });
  return await work(as === undefined ? machine : await machine.as(as, await passwords.known(as)), passwords);
}

export async function list({ json, ...options }: UserOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const users = await client.api('GET /api/users');
  if (json) process.stdout.write(`${JSON.stringify(users)}\n`);
  else if (users.length > 0) process.stdout.write(`${userTable(users)}\n`);
  else if ((await client.api('GET /api/session')).open) {
    process.stdout.write(
      `This house is open, so nobody needs a password. To make it private, ${runHere('house close')}\n`,
    );
  } else process.stdout.write(`Nobody has a password yet. To add the owner, ${runHere('user add NAME --owner')}\n`);
  if (!json) warnOfLockedPeople(await client.api('GET /api/profiles'));
}

function userTable(users: readonly UserJson[]): string {
  const { width, colors } = lookOf(process.stdout);
  const columns = [
    { name: 'NAME', share: 1, paint: colors.bold },
    { name: 'TYPE', share: 0 },
    { name: 'EXPIRES', share: 0 },
    { name: 'APPS (LAST USED)', share: 3 },
  ];
  const rows = users.map(({ name, wanted, rank, endsAtMs, apps = [] }) => [
    wanted === undefined ? name : `${name} (also logs in as ${wanted})`,
    rank,
    endsAtMs === null ? '' : new Date(endsAtMs).toISOString().slice(0, 10),
    apps.map(({ label, lastUsedOn }) => `${label} (${lastUsedOn ?? 'never'})`).join(', '),
  ]);
  return table(columns, rows, { width, colors }).join('\n');
}

/** The rank and the guest's days that the options ask for. */
export function accountChoicesOf({ owner, guest, days }: AddOptions): { rank: UserJson['rank']; days?: number } {
  if (days !== undefined && !WHOLE.test(days))
    throw new PeerError('BAD_USAGE', `--days must be a whole number from 1 to 9999, not '${days}'`);
  return { rank: owner ? 'owner' : guest ? 'guest' : 'member', ...(days !== undefined && { days: Number(days) }) };
}

export async function add(name: string, options: AddOptions): Promise<void> {
  const choices = accountChoicesOf(options);
  const made = await asked(options, async (client, passwords) => {
    // Only one prompt at a time can read from the terminal.
    if (process.stdin.isTTY) passwords.close();
    const who = await nameForAccount(client, name, options);
    const body = { ...who, ...choices, password: await passwords.fresh(who.name) };
    return client.api('POST /api/users/add', { body });
  });
  process.stdout.write(options.json ? `${JSON.stringify(made)}\n` : madeLine(made));
}

const madeLine = ({ name, rank }: UserJson): string =>
  `Added ${printable(name)} as ${rank === 'owner' ? 'an' : 'a'} ${rank}. They can log in to the web app on any computer.\n`;

export async function password(name: string, options: UserOptions): Promise<void> {
  const written = await asked(options, async (client, passwords) =>
    client.api('POST /api/users/password', { body: { user: name, password: await passwords.fresh(name) } }),
  );
  const lines = [
    `Changed the password for ${name}. Anyone who used the old one must log in again.`,
    `Each of their music apps needs a new password too: ${commandFor('user app-password NAME LABEL')}`,
  ];
  tellWritten(options, written, lines.map((line) => printable(line)).join('\n'));
}

export async function rename(from: string, to: string, options: UserOptions): Promise<void> {
  const renamed = await asked(options, (client) => client.api('POST /api/profiles/rename', { body: { from, to } }));
  tellWritten(
    options,
    renamed,
    printable(`Renamed ${from} to ${renamed.name}. The old name still works in music apps and commands.`),
  );
}

export async function remove(name: string, options: UserOptions): Promise<void> {
  const machine = await Client.local(dataFolder(options));
  if ((await machine.api('GET /api/session')).open) {
    const unlisted = await machine.api('POST /api/profiles/remove', { body: { name } });
    return tellWritten(options, unlisted, printable(`Removed ${name}. The name comes back if someone uses it again.`));
  }
  const written = await asked(options, (client) => client.api('POST /api/users/remove', { body: { user: name } }));
  tellWritten(
    options,
    written,
    printable(`Removed ${name} and logged out their music apps. Their playlists and likes were kept.`),
  );
}

export async function appPassword(name: string, label: string, options: UserOptions): Promise<void> {
  const made = await asked(options, (client) =>
    client.api('POST /api/users/app-password', { body: { user: name, label } }),
  );
  const lines = [
    `Username  ${printable(made.user)}`,
    `Password  ${made.password}`,
    `Enter this password in ${printable(made.label)} now. It won't be shown again.`,
  ];
  process.stdout.write(options.json ? `${JSON.stringify(made)}\n` : `${lines.join('\n')}\n`);
}

export async function appRemove(name: string, app: string, options: UserOptions): Promise<void> {
  const written = await asked(options, (client) =>
    client.api('POST /api/users/app-remove', { body: { user: name, app } }),
  );
  tellWritten(options, written, printable(`Revoked the password for ${app}, a music app of ${name}`));
}

/** Asks for the name and password of the first owner, after a house was made private. Without a terminal, it only
 *  prints the command that adds one. */
export async function makeFirstOwner(options: DataOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const users = await client.api('GET /api/users');
  if (users.some(({ rank }) => rank === 'owner')) return;
  const later = `To add the owner, ${runHere('user add NAME --owner')}\n`;
  if (!process.stdin.isTTY || !process.stdout.isTTY) {
    process.stdout.write(later);
    return;
  }

  const person = defaultPerson(await client.api('GET /api/profiles'), options);
  const own = person.kind === 'several' ? `your name (${person.names})` : `the name ${printable(person.name)}`;
  process.stdout.write(`Add yourself as the owner. Use ${own} to keep your playlists and likes.\n`);
  using passwords = new Passwords({ fromStdin: false });
  try {
    const name = (await passwords.text('Your name (leave blank to skip): ')).trim();
    if (name === '') {
      process.stdout.write(later);
      return;
    }

    passwords.close();
    const who = await nameForAccount(client, name, {});
    const made = await client.api('POST /api/users/add', {
      body: { ...who, rank: 'owner', password: await passwords.fresh(who.name) },
    });
    process.stdout.write(madeLine(made));
  } catch (error) {
    if (!(error instanceof NoAnswerError)) throw error;
    const advice = `to add one, ${runHere('user add NAME --owner')}`;
    throw new PeerError('BAD_USAGE', `the house is private now, but has no owner; ${advice}`, { cause: error });
  }
}

export async function explicit(name: string, wanted: 'on' | 'off', options: UserOptions): Promise<void> {
  const body = { user: name, allowed: wanted === 'on' };
  const written = await asked(options, (client) => client.api('POST /api/users/explicit', { body }));
  const text = body.allowed
    ? `${name} can now choose whether explicit songs play.`
    : `Songs tagged as explicit are off for ${name}. Only an owner can turn them on.`;
  tellWritten(options, written, printable(text));
}

export async function libraries(
  name: string,
  names: readonly string[],
  options: UserOptions & { readonly all?: boolean },
): Promise<void> {
  if (Boolean(options.all) === names.length > 0)
    throw new PeerError('BAD_USAGE', 'either name the libraries, or lift the limit with --all');

  const body = { user: name, libraries: options.all ? undefined : names };
  const written = await asked(options, (client) => client.api('POST /api/users/libraries', { body }));
  const text = options.all
    ? `${name} now has all libraries.`
    : `${name} is limited to ${names.join(', ')}. Earlier downloads stay on their devices.`;
  tellWritten(options, written, printable(text));
}
