// Opens what a peer needs of its machine before it can meet anybody: the data folder with the settings in it, the
// network to be in, and a port.
import type { Unicast } from '../../discovery/unicast.ts';
import { DEFAULT_NETWORK_NAME, type Network, openNetwork } from '../../lib/crypto/network-key.ts';
import type { Shutdown } from '../../lib/async/shutdown.ts';
import { systemClock } from '../../lib/time.ts';
import { type Database, openDatabase } from '../../storage/database.ts';
import { FileStore } from '../../storage/file-store.ts';
import { DatabaseHealth } from '../recovery/database-health.ts';
import { isRecoveryRequested, readNote, type RecoveryNote, replaceDatabase } from '../recovery/database/replace.ts';
import { Known } from '../transport/known-peers.ts';
import { openPort } from '../transport/ports.ts';
import { migrateFormerKeys } from './migrations/former-keys.ts';
import { FormerNetworks } from './networks/former.ts';
import type { PeerOptions } from './options.ts';
import { Settings } from './settings/settings.ts';
import { markStarting, unmarkStarting } from './starting.ts';
import { networkFromKeyFile, networkFromTypedKey } from './startup/key-input.ts';
import { planStart, type StartPlan } from './startup/start-plan.ts';

export interface Machine {
  readonly database: Database;
  readonly health: DatabaseHealth;
  readonly recoveryNote: RecoveryNote | undefined;
  readonly settings: Settings;
  readonly known: Known;
  readonly former: FormerNetworks;
  readonly network: Network;
  /** The network of the previous run, which the options of this one may have replaced. */
  readonly lastNetwork: Network | undefined;
  readonly unicast: Unicast;
  readonly plan: StartPlan;
  /** Whether this data folder has never been used before. */
  readonly isFirstStart: boolean;
}

/** @throws PeerError DATA_FOLDER_IN_USE, DATA_FOLDER_UNUSABLE, DISK_FULL, PORT_TAKEN, BAD_CODE, BAD_USAGE */
export async function openMachine(options: PeerOptions, shutdown: Shutdown): Promise<Machine> {
  const { data, port, tagEncoding, log, clock = systemClock } = options;
  if (await isRecoveryRequested(data)) {
    const saved = await Settings.open(data);
    await saved.close();
    await replaceDatabase(data, saved.network ?? openNetwork(DEFAULT_NETWORK_NAME));
  }

  const database = await openDatabase(data);
  shutdown.add(() => database.close());
  await markStarting(data);
  shutdown.add(() => unmarkStarting(data));
  const health = await DatabaseHealth.check({ data, database, clock, log });
  shutdown.add(() => health.close());

  const settings = await Settings.open(data);
  shutdown.add(() => settings.close());
  const plan = await planStart(options, settings.start, new FileStore(database));

  const lastNetwork = settings.network;
  const isFirstStart = lastNetwork === undefined;
  const network = await chooseNetwork(options, settings);
  const known = await Known.open(database);
  const former = new FormerNetworks({ database, clock, known, self: () => settings.identity.peer });
  await migrateFormerKeys(settings, former);
  await settings.saveNetwork(network);

  const unicast = await openPort({ wanted: port, remembered: settings.port, interfaces: options.interfaces });
  shutdown.add(() => unicast.close());
  if (port === undefined && settings.port !== unicast.port) await settings.savePort(unicast.port);

  if (tagEncoding !== undefined) await settings.saveTagEncoding(tagEncoding === 'auto' ? undefined : tagEncoding);
  const recoveryNote = await readNote(data);
  return {
    database,
    health,
    recoveryNote,
    settings,
    known,
    former,
    network,
    lastNetwork,
    unicast,
    plan,
    isFirstStart,
  };
}

/** The network that was asked for, else that of last time, else the open network `home`. */
async function chooseNetwork({ network, networkKey, log }: PeerOptions, settings: Settings): Promise<Network> {
  const last = settings.network;
  if (networkKey !== undefined) {
    const name = network ?? last?.name ?? DEFAULT_NETWORK_NAME;
    const warn = (what: string): void => log('trouble', { what });
    return typeof networkKey === 'string'
      ? networkFromTypedKey(networkKey, { name, warn })
      : networkFromKeyFile(networkKey, { name, warn, current: last });
  }
  if (network !== undefined && network !== last?.name) return settings.openNetworks(network)[0];
  return last ?? openNetwork(DEFAULT_NETWORK_NAME);
}
