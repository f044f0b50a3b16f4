// Works out which user a service belongs to. Under sudo, that isn't the user who runs this process.
import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import { dataFolder } from '../options/data-folder.ts';
import { tryTool } from './tools.ts';

export interface Account {
  readonly name: string;
  readonly uid: number;
  readonly gid: number;
  readonly home: string;
  /** Whether this process runs as that user. */
  readonly isCurrent: boolean;
}

export const isRoot = (): boolean => process.getuid?.() === 0;

function currentAccount(): Account {
  const own = { uid: process.getuid?.() ?? -1, gid: process.getgid?.() ?? -1, home: homedir(), isCurrent: true };
  try {
    return { ...own, name: userInfo().username };
  } catch {
    // Containers often run with a user ID that has no name.
    return { ...own, name: String(own.uid) };
  }
}

/** The named user, otherwise the one who ran sudo, otherwise the current one.
 *  @throws PeerError BAD_USAGE */
export async function findAccount(named?: string): Promise<Account> {
  const current = currentAccount();
  const wanted = named ?? ((isRoot() && process.env.SUDO_USER) || current.name);
  if (wanted === current.name) return current;
  if (process.platform !== 'linux')
    throw new PeerError('BAD_USAGE', 'the service belongs to the logged-in user; run this without sudo or --user');
  const [name, , uid, gid, , home] = ((await tryTool('getent', 'passwd', '--', wanted)) ?? '').split(':');
  if (!name || !home) throw new PeerError('BAD_USAGE', `there is no user named '${wanted}'; choose one with --user`);
  return { name, uid: Number(uid), gid: Number(gid), home, isCurrent: false };
}

/** The data folder of a peer that runs outside the user's session, where XDG_DATA_HOME isn't set. */
export const standardData = ({ home }: Account): string => join(home, '.local', 'share', 'spotify-peer');

export const defaultData = (account: Account): string => (account.isCurrent ? dataFolder({}) : standardData(account));
