// Recovers a damaged database, through the running peer or through one that runs only for this command.
import { randomInt } from 'node:crypto';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import type { DatabaseRecoveryJson } from '../../../lib/api/backups.ts';
import { awaitRecovery } from '../../../lib/api/database-client.ts';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import { Peer } from '../../../peer/peer.ts';
import { isRecoveryRequested, notDamaged, readNote, requestRecovery } from '../../../peer/recovery/database/replace.ts';
import { openDatabase } from '../../../storage/database.ts';
import { exists } from '../../../storage/files/durable.ts';
import { isDamaged } from '../../../storage/rescue/rescue.ts';
import { damageBehind } from '../../../storage/stores/database-damage.ts';
import { Client } from '../../client.ts';
import { confirm } from '../../confirm.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { Passwords } from '../../options/passwords.ts';
import { commandFor, runHere } from '../../output/advice.ts';
import { printable, quoted } from '../../output/text.ts';
import { useIncludedTools, version } from '../../program.ts';
import { musicFolder } from '../../start/music-folder.ts';

interface Options extends DataOptions {
  readonly profile?: string;
  readonly passwordStdin?: boolean;
  readonly yes?: boolean;
  readonly json?: boolean;
}

/** Starts a temporary peer, which recovers the database as it starts. An unfinished recovery, which has left a request
 *  or a note behind, is resumed. @throws PeerError if there is nothing to recover */
async function startForRecovery(data: string): Promise<Peer> {
  if (!(await isRecoveryRequested(data))) {
    if (!(await exists(join(data, 'db')))) throw new PeerError('NOT_FOUND', `there is no database in ${data}`);
    const needsRecovery = await openDatabase(data).then(
      (database) => isDamaged(database).finally(() => database.close()),
      (error: unknown) => damageBehind(error) !== undefined || Promise.reject(error),
    );
    if (needsRecovery) await requestRecovery(data);
    else if (!(await readNote(data))) throw notDamaged();
  }

  useIncludedTools();
  // The addresses that this computer usually listens on aren't remembered, so this peer only uses loopback.
  const loopback = Object.entries(networkInterfaces()).flatMap(([name, all]) => (all?.[0]?.internal ? name : []));
  const local = { interfaces: loopback, port: 0, http: { host: '127.0.0.1', port: 0 }, roles: [] };
  const discovery = { group: { host: '239.255.83.90', port: randomInt(49_152, 65_536) }, join: [], advertise: [] };
  return Peer.start({ data, ...local, ...discovery, defaultFolder: musicFolder, version, log() {} });
}

async function askForOwner(people: readonly string[], { profile, passwordStdin = false }: Options) {
  const choices = printable(people.join(', '));
  if (profile === undefined && (passwordStdin || !process.stdin.isTTY))
    throw new PeerError(
      'BAD_USAGE',
      `the database is recovered, but nobody can log in yet; choose an owner (${choices}) with: ` +
        commandFor('restore --database --profile NAME --password-stdin'),
    );

  using passwords = new Passwords({ fromStdin: passwordStdin });
  const name = profile ?? (await passwords.text(`You'll be the owner. Who are you (${choices})? `));
  return { name, password: await passwords.fresh(name) };
}

interface ReportOptions {
  /** The web app's address, unless the peer is stopped. */
  readonly url: string | undefined;
  /** The name of the owner that this recovery created. Only then are there invitations. */
  readonly owner: string | undefined;
}

function* reportLines(result: DatabaseRecoveryJson, { url, owner = '' }: ReportOptions): Generator<string> {
  const { damagedFolder, backup, isBackupRestored, hasOtherComputers, invitations } = result;
  yield `Recovered what was readable. The damaged database is kept in ${damagedFolder}`;
  if (hasOtherComputers) yield 'Turn on your other computers. They send back the rest, including any logins.';
  if (isBackupRestored) yield `Added what was missing from the daily backup ${backup}`;
  else if (backup === null) yield 'There is no daily backup.';
  else {
    yield "The daily backup wasn't restored, because it may bring back deleted or private things.";
    yield `If something stays missing, ${runHere(`restore --backup ${quoted(backup)}`)}`;
  }

  if (url === undefined) yield 'You can start spotify-peer now.';
  for (const { name, path } of invitations) {
    if (url) yield `Send this link only to ${name}: ${url}${path}`;
    else yield `Then ${runHere(`user invite ${quoted(name)} --as ${quoted(owner)}`)}`;
  }
}

export async function restoreDatabase(options: Options): Promise<void> {
  const data = dataFolder(options);
  process.stderr.write('Recovering a damaged database may lose passwords and recent changes, also to privacy.\n');
  await confirm('Continue?', options);

  const running = await Client.local(data).catch((error) => codeOf(error) !== 'NO_PEER' && Promise.reject(error));
  const temporary = running ? undefined : await startForRecovery(data);
  try {
    const client = running || (await Client.local(data));
    const recover = () => client.api('POST /api/database/recover', { body: {} });
    if (running) await recover();
    let result = await awaitRecovery({ describe: () => client.api('GET /api/database/recovery'), recover });

    const owner = result.state === 'owner' ? await askForOwner(result.people, options) : undefined;
    if (owner) result = await client.api('POST /api/database/recover', { body: { owner } });

    const url = running ? ((await client.api('GET /api/addresses'))[0]?.url ?? client.url) : undefined;
    const report = reportLines(result, { url, owner: owner?.name });
    const lines = options.json ? [JSON.stringify(result)] : Array.from(report, (line) => printable(line));
    process.stdout.write(`${lines.join('\n')}\n`);
  } finally {
    await temporary?.stop();
  }
}
