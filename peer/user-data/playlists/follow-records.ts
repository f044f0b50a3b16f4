// The registers of a playlist that follows a file. Its songs are ordinary items. No value
// holds a path: each computer recognises its own files by their hashes.
//
// The choice says whether following is on, and a source is the file as one computer last read it. They are separate
// registers, so that a computer that reads the file while it is out of reach can't undo a detachment.
import type { PeerId, PlaylistId } from '../../../lib/ids.ts';
import { FOLLOWED_SOURCES_MAX } from '../../../lib/limits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineKey, idPart } from '../../../lib/records/keys.ts';
import { defineValue } from '../../../lib/records/values.ts';
import { FILE_PROBLEMS, type FileProblem } from '../../../lib/user-data/file-problems.ts';
import type { Change } from '../../replication/transaction.ts';
import { defineRegister, type Register } from '../base/kind.ts';
import { newest, setOrDelete, setWithin, type Stamped, type Winners } from '../base/merge.ts';
import { unchanged } from '../base/move.ts';
import { playlistInKey } from './playlist-records.ts';

/** Every followed folder has this as its source's `name`, because a folder's name could be guessed from its hash. */
export const ANY_FOLDER = '0'.repeat(32);

const CHOICE_KEY = defineKey('follow', { playlist: playlistInKey });

/** Last write wins. */
const CHOICE = defineValue({
  isOn: codec.boolean,
  /** Counts how often it was turned on. */
  round: codec.count,
});

const hashField = codec.hexId<string>();

/** The hashes by which a followed file is recognised. */
const FILE_HASHES = {
  /** The file's name, without folders. */
  name: hashField,
  /** The name and the identity of its folder, which a share keeps wherever it is mounted. Null if unknown. */
  place: codec.withDefault(codec.nullable(hashField), null),
  /** The name and the bytes. */
  content: hashField,
};

const SOURCE_KEY = defineKey('follow', { playlist: playlistInKey, reader: idPart<string>() });

/** The file as a computer last read it. */
const SOURCE = defineValue({
  ...FILE_HASHES,
  /** Whether it came from a backup, so that its computer may no longer exist. */
  isRestored: codec.boolean,
});

const STATUS_KEY = defineKey('follow', { playlist: playlistInKey, peer: idPart<string>() }, { ending: 'status' });

/** A newer version may know other problems. */
const problemField = codec.checked((wire): FileProblem => FILE_PROBLEMS.find((one) => one === wire) ?? 'unreadable');

/** Whether a computer can read the file. Since 0.6. */
const STATUS = defineValue({ reader: hashField, problem: codec.nullable(problemField) });

const SAVED_SOURCE = codec.object({
  /** Identifies one path on one computer. Only that computer can work out this hash. */
  reader: hashField,
  ...FILE_HASHES,
});

/** A followed file in a backup. */
export const SAVED_FOLLOW = codec.object({
  round: codec.count,
  /** The latest is first. Any beyond the limit are dropped. */
  sources: codec.checked((wire) =>
    codec.check
      .list(wire)
      .slice(0, FOLLOWED_SOURCES_MAX)
      .map((source) => SAVED_SOURCE.decode(source)),
  ),
});

type Choice = codec.Decoded<typeof CHOICE>;
export type FileSource = Readonly<codec.Decoded<typeof SAVED_SOURCE>>;
export type StoredSource = FileSource & codec.Decoded<typeof SOURCE>;
export type FileStatus = codec.Decoded<typeof STATUS>;
export type SavedFollow = Readonly<codec.Decoded<typeof SAVED_FOLLOW>>;

export interface FollowRecords {
  readonly follows: Map<PlaylistId, Choice>;
  readonly sources: Map<PlaylistId, Map<string, Stamped<StoredSource> & { readonly writers: readonly PeerId[] }>>;
  readonly fileStatuses: Map<PlaylistId, Map<string, Stamped<FileStatus>>>;
  /** The items that were removed because their file no longer lists them, as `playlist/item`. */
  readonly unlisted: Set<string>;
}

/** The value of `gone/<playlist>/<item>` for such an item: `false` in CBOR. No release reads that value otherwise. */
export const UNLISTED: Value = Uint8Array.of(0xf4);

export const isUnlisted = (winners: Winners): boolean => winners.some(({ value }) => value?.[0] === UNLISTED[0]);

export const choiceChange = (playlist: PlaylistId, choice: Choice): Change => ({
  key: CHOICE_KEY.of({ playlist }),
  value: CHOICE.encode(choice),
});

export const sourceChange = (playlist: PlaylistId, source: FileSource, { isRestored = false } = {}): Change => ({
  key: SOURCE_KEY.of({ playlist, reader: source.reader }),
  value: SOURCE.encode({ ...source, isRestored }),
});

export const sourceRemoval = (playlist: PlaylistId, reader: string): Change => ({
  key: SOURCE_KEY.of({ playlist, reader }),
  value: null,
});

export const statusChange = (playlist: PlaylistId, peer: string, status: FileStatus): Change => ({
  key: STATUS_KEY.of({ playlist, peer }),
  value: STATUS.encode(status),
});

export const restoredFollow = (id: PlaylistId, { round, sources }: SavedFollow): Change[] => [
  ...sources.toReversed().map((source) => sourceChange(id, source, { isRestored: true })),
  choiceChange(id, { isOn: true, round }),
];

interface KeyParts {
  readonly playlist: PlaylistId;
  /** A source's reader or a status's computer. Undefined for the choice. */
  readonly reader?: string;
  readonly isStatus: boolean;
}

function parseKey(key: string): KeyParts | undefined {
  const status = STATUS_KEY.parse(key);
  if (status) return { playlist: status.playlist, reader: status.peer, isStatus: true };
  const parts = SOURCE_KEY.parse(key) ?? CHOICE_KEY.parse(key);
  return parts && { ...parts, isStatus: false };
}

export const followRegister = <Data extends FollowRecords>(): Register<Data> =>
  defineRegister<Data, KeyParts>({
    parts: parseKey,
    move: unchanged,
    put: (all, { playlist, reader, isStatus }, winners) => {
      if (reader === undefined) return setOrDelete(all.follows, playlist, newest(winners, CHOICE.decode)?.record);
      if (isStatus) return setWithin(all.fileStatuses, playlist, reader, newest(winners, STATUS.decode));
      const source = newest(winners, (value) => ({ reader, ...SOURCE.decode(value) }));
      setWithin(all.sources, playlist, reader, source && { ...source, writers: winners.map(({ origin }) => origin) });
    },
  });
