// Checks the options of `start`.
import { readFile, statfs } from 'node:fs/promises';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { buffer as readAll } from 'node:stream/consumers';
import { parseNetworkName } from '../../lib/crypto/network-key.ts';
import { PeerError } from '../../lib/errors.ts';
import { codePageNamed } from '../../lib/text/code-pages.ts';
import type { PeerOptions } from '../../peer/core/options.ts';
import type { SettingName } from '../../peer/core/startup/start-plan.ts';
import { parseHttpAddress } from '../../peer/http/listen.ts';
import { RESET_WORDS } from '../start/plan-lines.ts';
import { parseGroup, parsePeer, parsePort } from './addresses.ts';
import { dataFolder, type DataOptions } from './data-folder.ts';
import { parseRoles } from './roles.ts';
import { parseSize } from './sizes.ts';

export interface StartOptions extends DataOptions {
  readonly name?: string;
  readonly network?: string;
  readonly networkKey?: string;
  readonly port?: string;
  readonly http?: string;
  readonly group: string;
  readonly interface?: readonly string[];
  readonly join?: readonly string[];
  readonly advertise?: readonly string[];
  readonly roles?: string;
  readonly cache?: string;
  readonly tagEncoding?: string;
  readonly speaker?: boolean;
  readonly soundCard?: string;
  readonly cloudFiles?: boolean;
  readonly reset?: readonly string[];
  readonly yes?: boolean;
  readonly json?: boolean;
}

/** @throws PeerError BAD_USAGE */
export async function parseStart(
  folders: readonly string[],
  options: StartOptions,
): Promise<Omit<PeerOptions, 'version' | 'log'>> {
  // An empty path would mean the current folder, which is often the home folder.
  if (folders.includes(''))
    throw new PeerError('BAD_USAGE', 'a folder path is empty; check that any variable you used is set');
  const data = dataFolder(options);
  const reset = parseReset(options.reset ?? []);
  const tagEncoding = options.tagEncoding ?? (reset.includes(TAG_ENCODING) ? 'auto' : undefined);
  return {
    data,
    folders: folders.length > 0 ? folders : undefined,
    name: options.name,
    speaker: options.speaker,
    soundCard: options.soundCard,
    cloudFiles: options.cloudFiles,
    reset: (Object.keys(RESET_WORDS) as SettingName[]).filter((name) => reset.includes(RESET_WORDS[name])),
    network: options.network === undefined ? undefined : parseNetworkName(options.network),
    networkKey: await networkKey(options.networkKey),
    port: options.port === undefined ? undefined : parsePort(options.port),
    http: options.http === undefined ? undefined : parseHttpAddress(options.http),
    group: parseGroup(options.group),
    interfaces: options.interface ?? [],
    join: (options.join ?? []).map(parsePeer),
    advertise: (options.advertise ?? []).map(parsePeer),
    roles: options.roles === undefined ? undefined : parseRoles(options.roles),
    cacheBytes: options.cache === undefined ? undefined : parseSize(options.cache, await freeBytes(data)),
    tagEncoding: tagEncoding === undefined ? undefined : parseTagEncoding(tagEncoding),
  };
}

/** This setting isn't among those that the peer resets (`RESET_WORDS`). Resetting it means setting it to `auto`. */
const TAG_ENCODING = 'tag-encoding';

/** @returns the words of `--reset`, with `all` written out */
function parseReset(lists: readonly string[]): string[] {
  const known = [...Object.values(RESET_WORDS), TAG_ENCODING];
  const words = lists.flatMap((list) => list.split(','));
  const unknown = words.find((word) => word !== 'all' && !known.includes(word));
  if (unknown !== undefined)
    throw new PeerError('BAD_USAGE', `can't reset '${unknown}'; choose from ${known.join(', ')} or all`);
  return words.includes('all') ? known : words;
}

/** @returns the pages, separated by commas, or 'auto' */
function parseTagEncoding(text: string): string {
  if (text.toLowerCase() === 'auto') return 'auto';

  const names = text.split(',').map((name) => name.trim());
  const unknown = names.find((name) => codePageNamed(name) === undefined);
  if (unknown !== undefined)
    throw new PeerError(
      'BAD_USAGE',
      `unknown tag encoding '${unknown}'; try windows-1251, gbk, big5, shift_jis or euc-kr, with commas between several`,
    );
  return [...new Set(names.map(codePageNamed))].join();
}

async function networkKey(file: string | undefined): Promise<string | Uint8Array | undefined> {
  if (file === undefined) return process.env.SPOTIFY_PEER_NETWORK_KEY || undefined;
  try {
    return file === '-' ? await fromStdin() : await readFile(file);
  } catch (cause) {
    throw new PeerError('BAD_USAGE', `cannot read the join code from ${file}`, { cause });
  }
}

/** Reads the join code: the whole input from a pipe, or one line from a terminal. */
async function fromStdin(): Promise<string | Uint8Array> {
  if (!process.stdin.isTTY) return readAll(process.stdin);
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const line = await terminal.question('Join code: ');
  terminal.close();
  return line;
}

/** The free space on a folder's disk. The folder need not exist yet. */
async function freeBytes(folder: string): Promise<number> {
  for (let at = folder; ; at = resolve(at, '..')) {
    try {
      const { bavail, bsize } = await statfs(at);
      return bavail * bsize;
    } catch (cause) {
      if (at === resolve(at, '..'))
        throw new PeerError('DATA_FOLDER_UNUSABLE', `cannot check the free disk space for ${folder}`, { cause });
    }
  }
}
