// The few things a peer keeps beside its database, as files that a person can read, copy and delete: who it is, the token
// that manages it, and which network it belongs to. Written aside and renamed, so that a crash leaves the old or the new.
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { codeOf, messageOf, PeerError } from '../../../lib/errors.ts';
import { generateIdentity, type Identity, identityFromPem } from '../../../lib/crypto/identity.ts';
import {
  KEY_BYTES,
  type Network,
  NETWORK_HASH_BYTES,
  openNetwork,
  parseNetworkName,
  storeOf,
} from '../../../lib/crypto/network-key.ts';
import { pagesNamedIn } from '../../../lib/text/code-pages.ts';
import { isUnicode, readUnicode } from '../../../lib/text/unicode.ts';
import type { Millis } from '../../../lib/time.ts';
import { isDiskFull } from '../../../storage/disks/room.ts';
import { makeFolder, saveFile } from '../../../storage/files/durable.ts';
import { readFile } from '../../../storage/gate/fs.ts';
import type { Move } from '../../../storage/cache/network-cache.ts';
import type { ClosureStore } from '../../members/closure.ts';
import type { StoredLan } from '../../transport/trusted-lans.ts';
import type { Exposed, NetworkMove } from './pending-migrations.ts';
import {
  type CopySettings,
  type MarkSettings,
  parseSettings,
  type ReplacementSettings,
  type StartSettings,
  type Stored,
  type StoredNetwork,
} from './settings-format.ts';

const IDENTITY = 'identity.pem';
const TOKEN = 'token';
const SETTINGS = 'settings.json';
/** What has happened and could not be written down is tried again after so long. */
const RETRY_MS: Millis = 10_000;
/** Of a network's key; it becomes the name of a folder. */
const HASH_PATTERN = new RegExp(`^[0-9a-f]{${2 * NETWORK_HASH_BYTES}}$`);

export class Settings {
  #identity: Identity;
  /** 32 random bytes in hex. */
  readonly token: string;
  readonly #folder: string;
  #stored: Stored;
  #saving: Promise<void> = Promise.resolve();
  /** What is so, and is not written down. */
  #unwritten = false;
  readonly #retryMs: Millis;
  #retry: NodeJS.Timeout | undefined;
  #closed = false;

  private constructor(folder: string, identity: Identity, token: string, stored: Stored, retryMs: Millis) {
    this.#folder = folder;
    this.#identity = identity;
    this.token = token;
    this.#stored = stored;
    this.#retryMs = retryMs;
  }

  /** @param options.retryMs tests are quicker @throws PeerError DATA_FOLDER_UNUSABLE, BAD_FILE */
  static async open(folder: string, { retryMs = RETRY_MS } = {}): Promise<Settings> {
    try {
      await makeFolder(folder);
      const pem = await readOrMake(folder, IDENTITY, () => generateIdentity().toPem());
      const token = await readOrMake(folder, TOKEN, () => randomBytes(32).toString('hex'));
      const stored = parseSettings(join(folder, SETTINGS), await readOrMake(folder, SETTINGS, () => '{}\n'));
      return new Settings(folder, identityFromPem(pem), token.trim(), stored, retryMs);
    } catch (error) {
      if (error instanceof PeerError) throw error;
      throw new PeerError(
        'DATA_FOLDER_UNUSABLE',
        `cannot store data in ${folder} (${messageOf(error)}); choose another folder with --data`,
        { cause: error },
      );
    }
  }

  get identity(): Identity {
    return this.#identity;
  }

  /** A new key pair; the one before is gone. */
  async renewIdentity(): Promise<void> {
    const identity = generateIdentity();
    await replace(this.#folder, IDENTITY, identity.toPem());
    this.#identity = identity;
  }

  /** The network this peer was in, or undefined at its first start. */
  get network(): Network | undefined {
    return this.#networkFrom(this.#stored.network);
  }

  #networkFrom(stored: StoredNetwork | undefined): Network | undefined {
    if (!stored) return undefined;
    const name = parseNetworkName(stored.name);
    if (stored.key === undefined) return openFrom({ ...stored, name });
    const key = Buffer.from(stored.key, 'hex');
    if (key.byteLength !== KEY_BYTES)
      throw new PeerError(
        'BAD_FILE',
        `the house's key in ${join(this.#folder, SETTINGS)} is damaged; join the house again`,
      );
    return { name, key, open: false };
  }

  /** The open networks of this name that the computer has been in, the latest first, or else a new one. */
  openNetworks(name: string): readonly [Network, ...Network[]] {
    const known = (this.#stored.openNetworks ?? []).filter((one) => one.name === name).map(openFrom);
    if (known.every(({ store }) => store !== undefined)) known.push(openNetwork(name));
    return known as [Network, ...Network[]];
  }

  get port(): number | undefined {
    return this.#stored.port;
  }

  /** The options of the last start. */
  get start(): StartSettings {
    return this.#stored.start ?? {};
  }

  saveStart(start: StartSettings): Promise<void> {
    return this.#save({ start });
  }

  /** Changes some of the options that `start` remembers. */
  async changeStart(changed: StartSettings): Promise<void> {
    // An earlier save may be changing other options.
    for (let saving; saving !== this.#saving;) await (saving = this.#saving).catch(() => undefined);
    await this.saveStart({ ...this.start, ...changed });
  }

  get copies(): CopySettings {
    return this.#stored.copies ?? {};
  }

  saveCopies(changed: CopySettings): Promise<void> {
    return this.#save(() => ({ copies: { ...this.copies, ...changed } }));
  }

  get lans(): readonly StoredLan[] | undefined {
    return this.#stored.lans;
  }

  saveLans(lans: readonly StoredLan[]): Promise<void> {
    return this.#save({ lans });
  }

  /** Takes effect even if the disk is full. Never rejects. */
  recordLans(lans: readonly StoredLan[]): Promise<void> {
    return this.#record({ lans });
  }

  /** Whether this computer is closed in a network. That outlasts a visit to another, as after a mistyped join code. */
  closureIn(network: Network): ClosureStore {
    const ignored = () => this.#stored.ignoredClosers ?? [];
    return {
      closer: () => {
        const { closed } = this.#stored;
        return network.open && closed && closed.network === storeOf(network) ? closed.by : undefined;
      },
      setCloser: (by) => this.#record({ closed: by && { network: storeOf(network), by } }),
      isIgnored: (peer) => ignored().includes(peer),
      ignore: (peer) => this.#record({ closed: undefined, ignoredClosers: [...ignored(), peer] }),
    };
  }

  get replacement(): ReplacementSettings {
    return this.#stored.replacement ?? {};
  }

  saveReplacement(changed: ReplacementSettings): Promise<void> {
    return this.#save(() => ({ replacement: { ...this.replacement, ...changed } }));
  }

  get marks(): MarkSettings {
    return this.#stored.marks ?? {};
  }

  saveMarks(marks: MarkSettings): Promise<void> {
    return this.#save({ marks: Object.keys(marks).length > 0 ? marks : undefined });
  }

  get loginSalt(): string {
    return this.#stored.loginSalt ?? '';
  }

  renewLoginSalt(): Promise<void> {
    return this.#save(newLoginSalt());
  }

  /** The code pages of old tags, separated by commas. */
  get tagEncoding(): string | undefined {
    return pagesNamedIn(this.#stored.tagEncoding ?? '').join() || undefined;
  }

  /** @param pages undefined: they are read as what they look like */
  saveTagEncoding(pages: string | undefined): Promise<void> {
    return this.#save({ tagEncoding: pages });
  }

  /** What has not come along yet, because the program was killed or the disk failed. */
  get moves(): readonly NetworkMove[] {
    const { moves } = this.#stored;
    return Array.isArray(moves)
      ? moves.filter((move) =>
          [move?.from, move?.to].every((hash) => typeof hash === 'string' && HASH_PATTERN.test(hash)),
        )
      : [];
  }

  /** @param along the network that becomes this one, written down with it: one without the other would leave everything behind */
  saveNetwork(
    network: Network,
    along?: Network,
    { exposed, keepsPrevious }: { readonly exposed?: Exposed | undefined; readonly keepsPrevious?: boolean } = {},
  ): Promise<void> {
    const { networkBefore } = this.#stored;
    const change = this.#changeTo(network, along, exposed);
    // Browsers that were allowed elsewhere must not see a private house. One write does both, so a crash can't skip this.
    const entersPrivate = !network.open && change.network?.key !== this.#stored.network?.key;
    return this.#save({
      ...change,
      ...(entersPrivate && newLoginSalt()),
      // Whoever opens their private house wants this computer open, even if it was closed before it joined.
      ...(network.open && along && { closed: undefined }),
      ...(keepsPrevious && networkBefore && { networkBefore }),
    });
  }

  /** As `saveNetwork`, of one that is returned to in any case. Never rejects. */
  saveReturn(network: Network, along?: Network): Promise<void> {
    return this.#record(this.#changeTo(network, along));
  }

  get lookedBack(): boolean {
    return this.#stored.lookedBack === true;
  }

  /** Undefined for a machine that was in one network all the time. */
  get networkBefore(): Network | undefined {
    return this.#networkFrom(this.#stored.networkBefore);
  }

  areOneHouse(one: string, other: string): boolean {
    return (this.#stored.houses ?? []).some((keys) => keys.includes(one) && keys.includes(other));
  }

  /** Both keys are of one house. Never rejects. */
  saveHouse(move: Move): Promise<void> {
    return this.areOneHouse(move.from, move.to)
      ? Promise.resolve()
      : this.#record({ houses: this.#housesWith([move]) });
  }

  /** More is to be moved before the next session opens. */
  addMoves(moves: readonly NetworkMove[], { lookedBack = this.lookedBack } = {}): Promise<void> {
    return this.#save({ moves: [...this.moves, ...moves], lookedBack });
  }

  /** What is still to be moved. Never rejects. */
  saveMoves(moves: readonly NetworkMove[]): Promise<void> {
    return this.#record({ moves });
  }

  savePort(port: number): Promise<void> {
    return this.#save({ port });
  }

  /** Tries once more what could not be written down, and no more then. */
  async close(): Promise<void> {
    this.#closed = true;
    clearTimeout(this.#retry);
    await this.#saving.catch(() => undefined);
    if (this.#unwritten) await this.#record({});
  }

  #changeTo(network: Network, along: Network | undefined, exposed?: Exposed): Stored {
    const { name, key, open, store } = network;
    const moved = along ? [{ from: storeOf(along), to: storeOf(network), ...(exposed && { exposed }) }] : [];
    const stored = { name, key: open ? undefined : Buffer.from(key).toString('hex'), store };
    const before = this.#stored.network;
    const isOther =
      before !== undefined && (before.name !== stored.name || before.key !== stored.key || before.store !== store);
    const earlier = this.#stored.openNetworks?.filter((one) => one.name !== name || one.store !== store);
    const opened = open && (store ?? earlier) !== undefined && { openNetworks: [stored, ...(earlier ?? [])] };
    return {
      network: stored,
      ...opened,
      ...(isOther && { networkBefore: before }),
      moves: [...this.moves, ...moved],
      ...(along && { houses: this.#housesWith(moved) }),
    };
  }

  /** @param moves each joins the houses of both its keys */
  #housesWith(moves: readonly Move[]): readonly (readonly string[])[] {
    let houses = this.#stored.houses ?? [];
    for (const { from, to } of moves) {
      const isOf = (keys: readonly string[]): boolean => keys.includes(from) || keys.includes(to);
      houses = [...houses.filter((keys) => !isOf(keys)), [...new Set([from, to, ...houses.filter(isOf).flat()])]];
    }
    return houses;
  }

  /** @param changed a function if the change depends on what earlier saves are still writing */
  #save(changed: Stored | (() => Stored)): Promise<void> {
    const save = async (): Promise<void> => {
      const stored = { ...this.#stored, ...(typeof changed === 'function' ? changed() : changed) };
      const text = `${JSON.stringify(stored, null, 2)}\n`;
      // Most starts change nothing, and a synced write is slow on an SD card.
      const onDisk = await readFile(join(this.#folder, SETTINGS), 'utf8').catch(() => undefined);
      if (text !== onDisk) await replace(this.#folder, SETTINGS, text).catch(explainFullDisk);
      // only now: the next save would write down what this one could not
      this.#stored = stored;
      this.#unwritten = false;
      clearTimeout(this.#retry);
    };
    return (this.#saving = this.#saving.catch(() => undefined).then(save));
  }

  /** Of what has happened: it holds also where the disk takes nothing, and whatever is written next has it. Never rejects. */
  async #record(changed: Stored): Promise<void> {
    await this.#saving.catch(() => undefined);
    this.#stored = { ...this.#stored, ...changed };
    this.#unwritten = true;
    await this.#save({}).catch(() => {
      clearTimeout(this.#retry);
      if (!this.#closed) this.#retry = setTimeout(() => void this.#record({}), this.#retryMs).unref();
    });
  }
}

/** A caller that is working on another disk would take the system's error for that disk's. */
function explainFullDisk(cause: unknown): never {
  if (!isDiskFull(cause)) throw cause;
  throw new PeerError('DISK_FULL', "cannot save the settings, because this computer's disk is full", { cause });
}

const newLoginSalt = (): Stored => ({ loginSalt: randomBytes(16).toString('hex') });

const openFrom = ({ name, store = '' }: StoredNetwork): Network => ({
  ...openNetwork(name),
  ...(HASH_PATTERN.test(store) && { store }),
});

async function readOrMake(folder: string, name: string, make: () => string): Promise<string> {
  try {
    // Windows editors may add a byte order mark, or save the file as UTF-16.
    const path = join(folder, name);
    const bytes = await readFile(path);
    if (!isUnicode(bytes))
      throw new PeerError('BAD_FILE', `${path} is not UTF-8 text; save it as UTF-8, or restore it from a backup`);
    return readUnicode(bytes);
  } catch (error) {
    if (codeOf(error) !== 'ENOENT') throw error;
    const text = make();
    await replace(folder, name, text);
    return text;
  }
}

/** The music folders of the last run, read without creating anything. None if the file is missing or damaged, which `open` deals with. */
export async function savedFolders(folder: string): Promise<string[]> {
  const path = join(folder, SETTINGS);
  const stored = await readFile(path)
    .then((bytes) => parseSettings(path, readUnicode(bytes)))
    .catch(() => undefined);
  return [...(stored?.start?.folders ?? []), ...(stored?.start?.addedFolders ?? [])];
}

/** Private to the user: both the identity and a closed network's key are secrets. */
const replace = (folder: string, name: string, text: string): Promise<void> => saveFile(join(folder, name), text);
