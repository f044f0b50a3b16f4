// The contents of settings.json. People edit this file by hand, so mistakes are reported by file and field.
import { isAbsolute } from 'node:path';
import { messageOf, PeerError } from '../../../lib/errors.ts';
import { expandHome } from '../../../lib/system/home-path.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { LIBRARY_NAME_CHARACTERS_MAX, OFFSITE_RATE } from '../../../lib/limits.ts';
import { parseNetworkName } from '../../../lib/crypto/network-key.ts';
import type { StoredMode } from '../../backup-disks/storage-mode.ts';
import type { Closer } from '../../members/closure.ts';
import type { StoredLan } from '../../transport/trusted-lans.ts';
import type { NetworkMove } from './pending-migrations.ts';

export interface StoredNetwork {
  readonly name: string;
  /** Hex; absent for an open network, whose key follows from its name. */
  readonly key?: string | undefined;
  readonly store?: string | undefined;
}

/** The options that `start` remembers. An absent one has its default. */
export interface StartSettings {
  /** Absolute paths of the music folders. */
  readonly folders?: readonly string[] | undefined;
  /** The real paths of the folders that were added while running. They stay when `start` is given other folders. */
  readonly addedFolders?: readonly string[] | undefined;
  /** The real paths of folders that are links or mapped drives. Their songs are recorded under these, and the link can't be
   *  followed while its disk is unplugged. */
  readonly realPaths?: Readonly<Record<string, string>> | undefined;
  /** Default: the hostname. */
  readonly name?: string | undefined;
  /** Default: a tenth of the disk space that is free or holds cached music. */
  readonly cacheBytes?: number | undefined;
  readonly speaker?: boolean | undefined;
  readonly soundCard?: string | undefined;
  /** Whether online-only files are shared, which downloads them. */
  readonly cloudFiles?: boolean | undefined;
}

export interface CopySettings extends StoredMode {
  /** Whether this computer keeps a copy of the songs of other LANs, and how fast it may download them. */
  readonly offsite?: boolean | undefined;
  readonly offsiteBytesPerSecond?: number | undefined;
  /** Whether originals and copies are checked for damage once a month. Default: true. */
  readonly verify?: boolean | undefined;
}

export interface ReplacementSettings {
  /** The offline computers that setup no longer asks about. */
  readonly answered?: readonly PeerId[];
  /** The computer that this one is replacing, and the folder for its music. */
  readonly started?: { readonly peer: PeerId; readonly to: string } | undefined;
}

/** The house to which folders were shown. See this-computer/marks/audience.ts. */
export interface Audience {
  /** The hash of its key. */
  readonly key: string;
  /** Its network ids, sorted and joined. */
  readonly ids: string;
  /** The logical time at which it last forgot this computer; 0 if it never did. */
  readonly forgottenAt: number;
}

export interface LibraryMark {
  readonly path: string;
  readonly name: string;
}

/** The paths are those under which the scanner records the folders' files. */
export interface MarkSettings {
  /** The music folders whose names the house may see. */
  readonly shown?: readonly string[];
  readonly shownTo?: Audience | undefined;
  readonly libraries?: readonly LibraryMark[];
}

export interface Stored {
  readonly network?: StoredNetwork;
  /** The network that this machine was in before. */
  readonly networkBefore?: StoredNetwork;
  /** The open networks that it has been in, the latest first. Absent until two had the same name. */
  readonly openNetworks?: readonly StoredNetwork[];
  /** Groups of key hashes. This machine knows that the keys of each group belong to one house. */
  readonly houses?: readonly (readonly string[])[];
  /** The pending migrations of data from one network key to another, in the order in which they are to be done. */
  readonly moves?: readonly NetworkMove[];
  /** Whether the one-time search for data that earlier versions left under former keys has been done. */
  readonly lookedBack?: boolean;
  /** The port of peer traffic that was free at the first start, so that others find this peer again. */
  readonly port?: number;
  /** The code page of old tags whose folder doesn't reveal one. */
  readonly tagEncoding?: string | undefined;
  readonly start?: StartSettings;
  readonly copies?: CopySettings;
  /** The LANs that an open network trusts, or was told not to trust. Absent until the computer has been on one. */
  readonly lans?: readonly StoredLan[];
  /** The open network, by the name of its data, in which another computer has closed this one. */
  readonly closed?: { readonly network: string; readonly by: Closer } | undefined;
  /** The computers that can no longer close this one, because someone chose to stay open. */
  readonly ignoredClosers?: readonly PeerId[];
  /** Signed into this computer's login cookies, so that changing it ends them all. */
  readonly loginSalt?: string;
  readonly replacement?: ReplacementSettings;
  readonly marks?: MarkSettings | undefined;
}

type Test = (value: unknown) => boolean;

const isText: Test = (value) => typeof value === 'string';
const isBoolean: Test = (value) => typeof value === 'boolean';
const isPath: Test = (value) => typeof value === 'string' && isAbsolute(expandHome(value));
const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;
const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const listOf =
  (test: Test): Test =>
  (value) =>
    Array.isArray(value) && value.every(test);
const isLan: Test = (value) =>
  isObject(value) &&
  isText(value['subnet']) &&
  ['setup', 'confirmed', 'refused'].includes(value['trust'] as string) &&
  [value['leases'], value['upnpIds']].every((list) => list === undefined || listOf(isText)(list));
const isLibrary: Test = (value) =>
  isObject(value) &&
  isPath(value['path']) &&
  typeof value['name'] === 'string' &&
  value['name'].length <= LIBRARY_NAME_CHARACTERS_MAX;

/** Each optional field, with its test and what it must be. A field comes after the object that holds it. */
const FIELDS: readonly (readonly [field: string, test: Test, expected: string])[] = [
  ['network', isObject, 'an object such as { "name": "home" }'],
  ['network.key', isText, 'a string'],
  ['networkBefore', isObject, 'an object such as { "name": "home" }'],
  ['networkBefore.key', isText, 'a string'],
  ['openNetworks', listOf((one) => isObject(one) && isText(one['name'])), 'a list such as [{ "name": "home" }]'],
  ['houses', listOf(listOf(isText)), 'a list of lists of strings'],
  ['port', (value) => isCount(Number(value)) && Number(value) <= 65_535, 'a number from 0 to 65535'],
  ['tagEncoding', isText, 'a string such as "windows-1251"'],
  ['lans', listOf(isLan), 'a list such as [{ "subnet": "192.168.1.0/24", "trust": "confirmed" }]'],
  ['closed', (value) => isObject(value) && isObject(value['by']), 'an object with a computer in "by"'],
  ['ignoredClosers', listOf(isText), 'a list of computer IDs'],
  ['loginSalt', isText, 'a string'],
  ['replacement', isObject, 'an object'],
  ['replacement.answered', listOf(isText), 'a list of computer IDs'],
  ['replacement.started', (value) => isObject(value) && isPath(value['to']), 'an object with a full path in "to"'],
  ['marks', isObject, 'an object'],
  ['marks.shown', listOf(isPath), 'a list of full paths'],
  ['marks.shownTo', isObject, 'an object'],
  ['marks.libraries', listOf(isLibrary), 'a list such as [{ "path": "/music/Kids", "name": "Kids" }]'],
  ['copies', isObject, 'an object'],
  ['copies.folder', isPath, 'a full path such as "/mnt/backup"'],
  ['copies.withDataIn', isPath, 'a full path such as "/mnt/backup"'],
  ['copies.disks', listOf(isObject), 'a list of objects'],
  ['copies.formerCopy', (value) => isObject(value) && isPath(value['folder']), 'an object with a "folder"'],
  ['copies.full', isBoolean, 'true or false'],
  ['copies.verify', isBoolean, 'true or false'],
  ['copies.offsite', isBoolean, 'true or false'],
  [
    'copies.offsiteBytesPerSecond',
    (value) => isCount(value) && Number(value) >= OFFSITE_RATE.min && Number(value) <= OFFSITE_RATE.max,
    `a whole number from ${OFFSITE_RATE.min} to ${OFFSITE_RATE.max}`,
  ],
  ['start', isObject, 'an object'],
  ['start.folders', listOf(isPath), 'a list of full paths such as ["~/Music"]'],
  ['start.addedFolders', listOf(isPath), 'a list of full paths such as ["~/Music"]'],
  ['start.realPaths', (value) => isObject(value) && Object.values(value).every(isPath), 'an object of paths'],
  ['start.name', isText, 'a string'],
  ['start.cacheBytes', isCount, 'a whole number of bytes'],
  ['start.speaker', isBoolean, 'true or false'],
  ['start.soundCard', isText, 'a string'],
  ['start.cloudFiles', isBoolean, 'true or false'],
];

/** Unknown fields are kept, since a later version may have written them. @throws PeerError BAD_FILE */
export function parseSettings(path: string, text: string): Stored {
  const invalid = (problem: string): PeerError =>
    new PeerError('BAD_FILE', `${path}: ${problem}; correct the file and start again`);
  const stored = parseJson(path, text);
  if (!isObject(stored)) throw invalid('the settings must be an object, in { }');
  const valueOf = (field: string): unknown =>
    field.split('.').reduce<unknown>((value, key) => (isObject(value) ? value[key] : undefined), stored);
  for (const [field, test, expected] of FIELDS) {
    const value = valueOf(field);
    if (value !== undefined && !test(value)) throw invalid(`"${field}" must be ${expected}`);
  }
  for (const field of ['network', 'networkBefore'].filter(valueOf)) {
    const name = valueOf(`${field}.name`);
    if (typeof name !== 'string') throw invalid(`"${field}" has no "name"`);
    try {
      parseNetworkName(name);
    } catch (error) {
      throw invalid(`"${field}.name" is not valid (${messageOf(error)})`);
    }
  }
  return stored;
}

function parseJson(path: string, text: string): unknown {
  try {
    // A field set to null counts as absent.
    return JSON.parse(text, function (this: unknown, _key, value: unknown) {
      return Array.isArray(this) ? value : (value ?? undefined);
    });
  } catch (cause) {
    // The parser's own message may quote the file, which holds the network key.
    const position = /position (\d+)/.exec(messageOf(cause))?.[1];
    const where = position === undefined ? '' : ` (line ${text.slice(0, Number(position)).split('\n').length})`;
    const advice =
      'look for a stray comma or a single backslash. Deleting the file resets the folders and the house, and shares your Music folder openly';
    throw new PeerError('BAD_FILE', `${path} is not valid JSON${where}; ${advice}`, { cause });
  }
}
