import { readFile, statfs } from 'node:fs/promises';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { buffer as readAll } from 'node:stream/consumers';
import { hostName } from '../../discovery/instance.ts';
import { parseNetworkName } from '../../lib/crypto/network-key.ts';
import { PeerError } from '../../lib/errors.ts';
import type { Log } from '../../lib/log.ts';
import type { PeerOptions } from '../../peer/core/options.ts';
import type { SettingName } from '../../peer/core/startup/start-plan.ts';
import { parseHttpAddress } from '../../peer/http/listen.ts';
import { Peer } from '../../peer/peer.ts';
import { type CodePage, codePageNamed } from '../../storage/scanner/tags/code-page.ts';
import { parseGroup, parsePeer, parsePort } from '../options/addresses.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { missingInterfaces } from '../options/missing-interfaces.ts';
import { parseRoles } from '../options/roles.ts';
import { parseSize } from '../options/sizes.ts';
import { version } from '../program.ts';
import { preferSize } from '../small-heap.ts';
import { onAppPassword } from '../start/app-login.ts';
import { type Console, jsonConsole, peopleConsole } from '../start/console.ts';
import { onExposure } from '../start/exposure.ts';
import { musicFolder } from '../start/music-folder.ts';
import { RESET_WORDS } from '../start/plan-lines.ts';
import { onStopSignal } from '../stop-signals.ts';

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
  readonly json?: boolean;
}

/** How long a polite end may take before the process ends anyway. */
const STOP_MS = 6_000;

export async function start(folders: readonly string[], options: StartOptions): Promise<void> {
  const parsed = await parse(folders, options);
  // An explicit --speaker without mpv fails before anything is started or remembered.
  if (options.speaker) await (await import('../speaker/start-speaker.ts')).findMpv();
  const console: Console = options.json ? jsonConsole() : await peopleConsole();
  const log: Log = (event, facts) => console.log(event, facts);
  const missing = missingInterfaces(options.interface ?? []);
  if (missing) log('trouble', { what: missing });
  const peer = await Peer.start({ ...parsed, defaultFolder: musicFolder, version, log });
  const stopRequested = new Promise<void>(onStopSignal);
  console.ready(peer, hostName(peer.core.id));
  for (const what of peer.plan.warnings) log('trouble', { what });
  onAppPassword(peer.core, (password) => console.apps(peer, password));
  onExposure(peer.core, (exposure) => console.exposure(exposure));
  const endSpeaker = peer.plan.settings.speaker ? await runSpeaker(peer, { data: parsed.data, log }) : undefined;
  void peer.core
    .session()
    .then(({ catalog }) => catalog.loaded)
    .then(preferSize, preferSize);

  await stopRequested;
  console.stopping();
  setTimeout(() => process.exit(0), STOP_MS).unref();
  try {
    await endSpeaker?.();
    await peer.stop();
  } catch (error) {
    log('trouble', { what: 'could not stop cleanly', why: String(error) });
  }
  process.exit(0);
}

/** A remembered speaker that can't start is only a warning: the computer still shares its music.
 *  @returns a function that stops the speaker */
async function runSpeaker(
  peer: Peer,
  { data, log }: { readonly data: string; readonly log: Log },
): Promise<(() => Promise<void>) | undefined> {
  const { findMpv, startSpeaker } = await import('../speaker/start-speaker.ts');
  const onTrouble = (why: string): void => log('trouble', { what: 'speaker', why });
  try {
    return await startSpeaker(peer, {
      data,
      program: await findMpv(),
      soundCard: peer.plan.settings.soundCard,
      onTrouble,
    });
  } catch (error) {
    if (!(error instanceof PeerError)) throw error;
    onTrouble(error.message);
    return undefined;
  }
}

async function parse(folders: readonly string[], options: StartOptions): Promise<Omit<PeerOptions, 'version' | 'log'>> {
  // An empty path would mean the current folder, which is often the home folder.
  if (folders.includes(''))
    throw new PeerError('BAD_USAGE', 'a folder path is empty; check that any variable you used is set');
  const data = dataFolder(options);
  return {
    data,
    folders: folders.length > 0 ? folders : undefined,
    name: options.name,
    speaker: options.speaker,
    soundCard: options.soundCard,
    cloudFiles: options.cloudFiles,
    reset: (options.reset ?? []).flatMap((list) => list.split(',')).flatMap(parseReset),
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
    tagEncoding: options.tagEncoding === undefined ? undefined : parseTagEncoding(options.tagEncoding),
  };
}

function parseReset(word: string): SettingName[] {
  const names = (Object.keys(RESET_WORDS) as SettingName[]).filter(
    (name) => word === 'all' || word === RESET_WORDS[name],
  );
  if (names.length === 0)
    throw new PeerError(
      'BAD_USAGE',
      `can't reset '${word}'; choose from ${Object.values(RESET_WORDS).join(', ')} or all`,
    );
  return names;
}

function parseTagEncoding(text: string): CodePage | 'auto' {
  const page = text.toLowerCase() === 'auto' ? 'auto' : codePageNamed(text);
  if (page === undefined)
    throw new PeerError(
      'BAD_USAGE',
      `unknown tag encoding '${text}'; try windows-1251, gbk, big5, shift_jis, euc-kr or auto`,
    );
  return page;
}

async function networkKey(file: string | undefined): Promise<string | Uint8Array | undefined> {
  if (file === undefined) return process.env.SPOTIFY_PEER_NETWORK_KEY || undefined;
  try {
    return file === '-' ? await fromStdin() : await readFile(file);
  } catch (cause) {
    throw new PeerError('BAD_USAGE', `cannot read the join code from ${file}`, { cause });
  }
}

/** All of it from a pipe, one line from a person. */
async function fromStdin(): Promise<string | Uint8Array> {
  if (!process.stdin.isTTY) return readAll(process.stdin);
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const line = await terminal.question('Join code: ');
  terminal.close();
  return line;
}

/** Of the disk that the data folder is on, or will be. */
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
