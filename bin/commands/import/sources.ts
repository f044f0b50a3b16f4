// Works out what each argument of `import` is, and asks for the logins of servers.
import { realpath, stat } from 'node:fs/promises';
import { PeerError } from '../../../lib/errors.ts';
import { expandHome } from '../../../lib/system/home-path.ts';
import { Passwords } from '../../options/passwords.ts';
import { exportsIn, unreadable } from './files.ts';
import { type ServerLogin, serverAddress } from './subsonic-server.ts';

export type Source =
  | { readonly type: 'file'; readonly path: string }
  | { readonly type: 'folder'; readonly path: string; readonly files: readonly string[] }
  | { readonly type: 'musicFolders' }
  | { readonly type: 'server'; readonly login: ServerLogin };

export interface LoginOptions {
  readonly user?: string;
  readonly passwordStdin?: boolean;
}

interface SourceOptions extends LoginOptions {
  readonly musicFolders: readonly { readonly path: string }[];
}

const isAddress = (typed: string): boolean => /^[a-z][a-z\d+.-]+:\/\//i.test(typed);

async function onDisk(typed: string, { musicFolders }: SourceOptions): Promise<Source> {
  if (typed === '') throw new PeerError('BAD_USAGE', 'the file name is empty');
  const path = expandHome(typed);
  const stats = await stat(path).catch((cause: unknown) => {
    throw unreadable(path, cause);
  });
  if (!stats.isDirectory()) return { type: 'file', path };
  const shared = await Promise.all(musicFolders.map((folder) => realpath(folder.path).catch(() => undefined)));
  if (shared.includes(await realpath(path))) return { type: 'musicFolders' };
  return { type: 'folder', path, files: await exportsIn(path) };
}

/** @throws PeerError BAD_FILE, BAD_USAGE, NOT_FOUND, TOO_LARGE */
export async function sourcesOf(typed: readonly string[], options: SourceOptions): Promise<Source[]> {
  const addresses = typed.filter(isAddress).map(serverAddress);
  const { user } = options;
  if (addresses.length === 0 && user !== undefined) {
    const advice = 'to choose whose library to import into, use --profile';
    throw new PeerError('BAD_USAGE', `--user needs a server address that starts with http:// or https://; ${advice}`);
  }
  const sources: Source[] = [];
  for (const path of typed.filter((one) => !isAddress(one))) {
    const source = await onDisk(path, options);
    // One request covers all music folders.
    if (source.type !== 'musicFolders' || !sources.some(({ type }) => type === source.type)) sources.push(source);
  }
  using passwords = new Passwords({ fromStdin: options.passwordStdin === true });
  for (const address of addresses) {
    if (!user) throw new PeerError('BAD_USAGE', `add --user with your username on ${address.host}`);
    const password = await passwords.known(`${user} on ${address.host}`);
    sources.push({ type: 'server', login: { address, user, password } });
  }
  return sources;
}
