// People of a closed network: their accounts, and the passwords of their music apps.
import type { UserJson } from '../../lib/api/users.ts';
import { PeerError } from '../../lib/errors.ts';
import { Client } from '../client.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { Passwords } from '../options/passwords.ts';
import { lookOf, table } from '../output/table.ts';
import { printable } from '../output/text.ts';
import { tellWritten } from '../output/user-data.ts';
import { program } from '../program.ts';

export interface UserOptions extends DataOptions {
  readonly json?: boolean;
  readonly passwordStdin?: boolean;
  /** Name of the person who gives the command. Default: nobody, but the machine. */
  readonly as?: string;
}

export interface AddOptions extends UserOptions {
  readonly owner?: boolean;
  readonly guest?: boolean;
  readonly days?: string;
}

const WHOLE = /^[1-9]\d{0,3}$/;

/** Logs in for one command, if a person gives it. Only this process ever has the login. */
async function asked<T>(
  { as, passwordStdin = false, ...options }: UserOptions,
  work: (client: Client, passwords: Passwords) => Promise<T>,
): Promise<T> {
  const machine = await Client.local(dataFolder(options));
  const passwords = new Passwords({ fromStdin: passwordStdin });
  try {
    return await work(as === undefined ? machine : await machine.as(as, await passwords.known(as)), passwords);
  } finally {
    passwords.close();
  }
}

export async function list({ json, ...options }: UserOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const users = await client.api('GET /api/users');
  if (json) process.stdout.write(`${JSON.stringify(users)}\n`);
  else if (users.length > 0) process.stdout.write(`${userTable(users)}\n`);
  else if ((await client.api('GET /api/session')).open) {
    process.stdout.write(
      `this network is open, and nobody needs an account; close it with: ${program} network close\n`,
    );
  } else process.stdout.write(`nobody has an account yet; make the first one with: ${program} user add NAME --owner\n`);
}

function userTable(users: readonly UserJson[]): string {
  const { width, colors } = lookOf(process.stdout);
  const columns = [
    { name: 'NAME', share: 1, paint: colors.bold },
    { name: 'RANK', share: 0 },
    { name: 'UNTIL', share: 0 },
    { name: 'APPS, WITH THEIR LAST USE', share: 3 },
  ];
  const rows = users.map(({ name, wanted, rank, endsAtMs, apps = [] }) => [
    wanted === undefined ? name : `${name} (also logs in as ${wanted})`,
    rank,
    endsAtMs === null ? '' : new Date(endsAtMs).toISOString().slice(0, 10),
    apps.map(({ label, lastUsedOn }) => `${label} (${lastUsedOn ?? 'never'})`).join(', '),
  ]);
  return table(columns, rows, { width, colors }).join('\n');
}

export async function add(name: string, { json, owner, guest, days, ...options }: AddOptions): Promise<void> {
  if (days !== undefined && !WHOLE.test(days))
    throw new PeerError('BAD_USAGE', `--days is a whole number, and not '${days}'`);
  const rank = owner ? 'owner' : guest ? 'guest' : 'member';
  const made = await asked(options, async (client, passwords) =>
    client.api('POST /api/users/add', {
      body: {
        name,
        rank,
        password: await passwords.fresh(name),
        days: days ? Number(days) : undefined,
      },
    }),
  );
  process.stdout.write(json ? `${JSON.stringify(made)}\n` : madeLine(made));
}

const madeLine = ({ name, rank }: UserJson): string =>
  `${printable(name)} is ${rank === 'owner' ? 'an' : 'a'} ${rank} now, and logs in on the web page of every machine\n`;

export async function password(name: string, options: UserOptions): Promise<void> {
  const written = await asked(options, async (client, passwords) =>
    client.api('POST /api/users/password', { body: { user: name, password: await passwords.fresh(name) } }),
  );
  tellWritten(options, written, printable(`${name} has a new password; whoever used the old one has to log in again`));
}

export async function remove(name: string, options: UserOptions): Promise<void> {
  const written = await asked(options, (client) => client.api('POST /api/users/remove', { body: { user: name } }));
  tellWritten(options, written, printable(`${name} is out, with all music apps; playlists and stars stay`));
}

export async function appPassword(name: string, label: string, options: UserOptions): Promise<void> {
  const made = await asked(options, (client) =>
    client.api('POST /api/users/app-password', { body: { user: name, label } }),
  );
  const lines = [
    `name      ${printable(made.user)}`,
    `password  ${made.password}`,
    `only ${printable(made.label)} needs it, and it is not shown again`,
  ];
  process.stdout.write(options.json ? `${JSON.stringify(made)}\n` : `${lines.join('\n')}\n`);
}

export async function appRemove(name: string, app: string, options: UserOptions): Promise<void> {
  const written = await asked(options, (client) =>
    client.api('POST /api/users/app-remove', { body: { user: name, app } }),
  );
  tellWritten(options, written, printable(`${app} of ${name} is out`));
}

/** Asks whoever closed a network for the name and password of its first owner. Scripts are only told the command. */
export async function makeFirstOwner(options: DataOptions & { readonly profile: string }): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const users = await client.api('GET /api/users');
  if (users.some(({ rank }) => rank === 'owner')) return;
  const later = `to give people names and passwords: ${program} user add NAME --owner\n`;
  if (!process.stdin.isTTY || !process.stdout.isTTY) {
    process.stdout.write(later);
    return;
  }
  process.stdout.write(
    printable(
      `people can log in by name now, you as the first owner; as ${options.profile} you keep your playlists and stars`,
    ) + '\n',
  );
  const passwords = new Passwords({ fromStdin: false });
  try {
    const name = (await passwords.text('Your name (empty for later): ')).trim();
    if (name === '') {
      process.stdout.write(later);
      return;
    }
    const made = await client.api('POST /api/users/add', {
      body: {
        name,
        rank: 'owner',
        password: await passwords.fresh(name),
      },
    });
    process.stdout.write(madeLine(made));
  } finally {
    passwords.close();
  }
}
