// The requests with which computers forward uploads.
//
// `upload-bytes` [upload id, caller's profile or null, file index, offset, bytes] -> the file's length so far, in
// decimal digits. Bytes at any other offset are ignored.
//
// The other responses are streams of JSON in raw deflate. Releases before 0.5 refuse the last four requests.
//
// `upload-list`      [] -> the responder's part of `GET /api/uploads`
// `upload-offer`     [person, deflated JSON list of [path, bytes, modified ms], whether to create]
//                    -> the unfinished or new upload of those files, or null. Its id starts with the responder's.
// `upload`           [upload id, caller's profile or null, `show`, `finish` or `cancel`] -> as `GET /api/uploads/:id`
// `upload-changed`   [] -> null; the responder's pages then ask for the list again
// `verify-companion` [id 16, file 16, only in the cache] -> whether that cover or lyrics file is intact on the disk
// `upload-undo`      [upload id, whether an owner asks, their profile or null, undo key or null]
//                    -> the same outcome as `put-back` (peer/recovery/put-back.ts)
// `upload-kept`      [] -> the songs of the responder's undone uploads
// `upload-discard`   [deflated JSON list of song ids] -> null, once those songs of undone uploads are deleted
// `upload-known`     [person, wall ms] -> the file ids of the library's songs that later uploads rely on
import { setTimeout as sleep } from 'node:timers/promises';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { DeletedSongJson } from '../../lib/api/recovery.ts';
import { type OfferedFile, type UploadJson, type UploadsJson } from '../../lib/api/uploads.ts';
import { UPLOAD_FILES_MAX, UPLOAD_PATH_CHARACTERS_MAX } from '../../lib/api/upload-limits.ts';
import { checker } from '../../lib/check.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { type FileId, idToBytes, isId, type PeerId, type SongId } from '../../lib/ids.ts';
import { FRAME_BYTES_MAX, PIECE_BYTES_MAX } from '../../lib/limits.ts';
import { encodeOutcome, type Outcome, OUTCOME_TIMEOUT_MS, parseOutcome } from '../recovery/outcome.ts';
import type { Paths } from '../transport/paths.ts';
import type { Handler } from '../transport/stream/connection.ts';
import type { Piece } from './staging.ts';

const UPLOAD_METHOD = 'upload';
const UPLOAD_LIST_METHOD = 'upload-list';
const UPLOAD_OFFER_METHOD = 'upload-offer';
const UPLOAD_BYTES_METHOD = 'upload-bytes';
const UPLOAD_CHANGED_METHOD = 'upload-changed';
const UPLOAD_UNDO_METHOD = 'upload-undo';
const UPLOAD_KEPT_METHOD = 'upload-kept';
const UPLOAD_DISCARD_METHOD = 'upload-discard';
const UPLOAD_KNOWN_METHOD = 'upload-known';
const VERIFY_COMPANION_METHOD = 'verify-companion';

const JSON_BYTES_MAX = 32 * 2 ** 20;
const TEXT_CHARACTERS_MAX = 1_024;
/** A disk may have to spin up first. A dead connection is noticed sooner. */
const timeoutMs = 60_000;
const CONNECTING = { tries: 100, everyMs: 20 };
const OFFLINE = ['CLOSED', 'CONNECTION_LOST', 'TIMED_OUT'];

export interface UploadRef {
  readonly id: string;
  /** The caller's profile, or null if they may act for anybody. */
  readonly caller: string | null;
}

/** The person who wants to undo an upload, as authenticated by the computer that received the request. */
export interface Undoer {
  readonly isOwner: boolean;
  /** Identifies the uploader in a private house. */
  readonly profile: string | null;
  /** Identifies the uploader in an open house. */
  readonly undoKey: string | null;
}

/** A song of an undone upload, in the trash. */
export interface KeptSong extends Omit<DeletedSongJson, 'copy' | 'replaced' | 'tagsOnly' | 'isUndoneUpload'> {
  readonly id: SongId;
  /** The modification time of the removed file, which tells it from other files of the song. */
  readonly changedMs: number;
}

const ACTIONS = ['show', 'finish', 'cancel'] as const;
export type Action = (typeof ACTIONS)[number];

/** A computer's side of uploads, whether it is this computer or another one. */
export interface Receiver {
  list(): Promise<UploadsJson>;
  /** With `mayCreate` false, only looks for an unfinished upload of these files. */
  offer(person: string, files: readonly OfferedFile[], mayCreate: boolean): Promise<UploadJson | null>;
  act(upload: UploadRef, action: Action): Promise<UploadJson>;
  append(upload: UploadRef, piece: Piece): Promise<number>;
  /** Reads a cover or lyrics from the disk, and checks them against their id. With `isCopy`, only a spare counts. */
  hasCompanion(id: string, file: FileId, isCopy: boolean): Promise<boolean>;
  /** Tells the computer that some computer's list has changed. */
  changed(): Promise<null>;
  undo(id: string, undoer: Undoer): Promise<Outcome>;
  kept(): Promise<KeptSong[]>;
  /** Deletes songs of undone uploads for good. */
  discard(songs: readonly SongId[]): Promise<void>;
  /** The songs that uploads since `sinceMs` skipped as duplicates. It ignores repeated uploads by `person`. */
  knownSongs(person: string, sinceMs: number): Promise<FileId[]>;
}

const check = checker('BAD_MESSAGE');
const pack = (value: unknown): Buffer => deflateRawSync(JSON.stringify(value));

function unpack(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(inflateRawSync(bytes, { maxOutputLength: JSON_BYTES_MAX }).toString());
  } catch {
    return check.fail('compressed JSON');
  }
}

export const inboxOffline = (): PeerError =>
  new PeerError('INBOX_OFFLINE', 'the computer that stores the upload is offline; try again when it is back');

function failed(error: unknown): never {
  throw OFFLINE.includes(codeOf(error) ?? '') ? inboxOffline() : error;
}

const idOf = <T extends string>(value: unknown): T => (isId(value) ? (value as T) : check.fail('an id'));

function keptSongOf(value: unknown): KeptSong {
  const song = Object(value) as Record<string, unknown>;
  const text = (name: string): string => check.text(song[name], JSON_BYTES_MAX);
  return {
    id: idOf(song.id),
    title: text('title'),
    artist: text('artist'),
    album: text('album'),
    albumArtist: text('albumArtist'),
    format: text('format'),
    bytes: check.count(song.bytes),
    changedMs: check.count(song.changedMs),
    deletedAtMs: check.count(song.deletedAtMs),
  };
}

export function remoteReceiver(peer: PeerId, paths: Pick<Paths, 'chunkLink' | 'sync'>): Receiver {
  const call = <T>(method: string, params: unknown[], waitMs = timeoutMs): Promise<T> =>
    paths
      .sync(peer, async (link) => {
        const parts: Buffer[] = [];
        for await (const part of link.requestStream(method, params, { timeoutMs: waitMs }))
          if (parts.push(Buffer.from(part)) * PIECE_BYTES_MAX > JSON_BYTES_MAX) check.fail('an endless answer');
        return unpack(Buffer.concat(parts)) as T;
      })
      .catch(failed);
  const connect = async () => {
    for (let i = 0; i < CONNECTING.tries; i++) {
      const link = paths.chunkLink(peer);
      if (link) return link;
      await sleep(CONNECTING.everyMs);
    }
    throw inboxOffline();
  };
  let bulk: ReturnType<typeof connect> | undefined;
  return {
    list: () => call(UPLOAD_LIST_METHOD, []),
    async offer(person, files, mayCreate) {
      const packed = pack(files.map(({ path, bytes, modifiedMs = 0 }) => [path, bytes, modifiedMs]));
      if (packed.length > PIECE_BYTES_MAX) throw new PeerError('TOO_LARGE', 'too many files; upload them in parts');
      return call(UPLOAD_OFFER_METHOD, [person, packed, mayCreate]);
    },
    act: ({ id, caller }, action) => call(UPLOAD_METHOD, [id, caller, action]),
    async append({ id, caller }, { index, offset, bytes }) {
      const link = await (bulk ??= connect());
      const answer = link.requestBytes(UPLOAD_BYTES_METHOD, [id, caller, index, offset, bytes], { timeoutMs });
      return check.count(Number(Buffer.from(await answer.catch(failed)).toString()));
    },
    hasCompanion: async (id, file, isCopy) =>
      (await call(VERIFY_COMPANION_METHOD, [idToBytes(id), idToBytes(file), isCopy])) === true,
    changed: () => call(UPLOAD_CHANGED_METHOD, []),
    undo: async (id, { isOwner, profile, undoKey }) =>
      parseOutcome(await call(UPLOAD_UNDO_METHOD, [id, isOwner, profile, undoKey], OUTCOME_TIMEOUT_MS)),
    kept: async () => check.list(await call(UPLOAD_KEPT_METHOD, [])).map(keptSongOf),
    async discard(songs) {
      for (let i = 0; i < songs.length; i += UPLOAD_FILES_MAX)
        await call(UPLOAD_DISCARD_METHOD, [pack(songs.slice(i, i + UPLOAD_FILES_MAX))]);
    },
    knownSongs: async (person, sinceMs) =>
      check.list(await call(UPLOAD_KNOWN_METHOD, [person, sinceMs])).map(idOf<FileId>),
  };
}

const textOrNull = (value: unknown): string | null => (value === null ? null : check.text(value, TEXT_CHARACTERS_MAX));

const refOf = (id: unknown, caller: unknown): UploadRef => ({
  id: check.text(id, TEXT_CHARACTERS_MAX),
  caller: textOrNull(caller),
});

function filesOf(packed: unknown): OfferedFile[] {
  const files = check.list(unpack(check.bytes(packed, { atMost: FRAME_BYTES_MAX })), 1);
  if (files.length > UPLOAD_FILES_MAX) check.fail('too many files');
  return files.map((file) => {
    const [path, bytes, modifiedMs] = check.list(file, 3);
    return {
      path: check.text(path, UPLOAD_PATH_CHARACTERS_MAX),
      bytes: check.count(bytes),
      modifiedMs: check.count(modifiedMs),
    };
  });
}

async function* partsOf(bytes: Buffer): AsyncGenerator<Buffer> {
  for (let at = 0; at < bytes.length; at += PIECE_BYTES_MAX) yield bytes.subarray(at, at + PIECE_BYTES_MAX);
}

/** @param isApart whether a computer may belong to another house */
export function handlersOf(
  receiver: Receiver,
  isApart: (peer: PeerId) => Promise<boolean>,
): ReadonlyMap<string, Handler> {
  const json =
    (answer: (params: unknown[]) => Promise<unknown>): Handler =>
    async (params) => ({ kind: 'stream', frames: partsOf(pack(await answer(check.list(params)))) });
  const inHouse =
    (handler: Handler): Handler =>
    async (params, context) => {
      if (await isApart(context.peer)) throw new PeerError('FORBIDDEN', 'that computer is not in this house');
      return handler(params, context);
    };
  const handlers: Record<string, Handler> = {
    [UPLOAD_LIST_METHOD]: json(() => receiver.list()),
    [UPLOAD_OFFER_METHOD]: json(([person, files, mayCreate]) =>
      receiver.offer(check.text(person, TEXT_CHARACTERS_MAX), filesOf(files), mayCreate === true),
    ),
    [UPLOAD_METHOD]: json(([id, caller, action]) =>
      receiver.act(refOf(id, caller), ACTIONS.find((known) => known === action) ?? check.fail('an action')),
    ),
    [UPLOAD_BYTES_METHOD]: async (params) => {
      const [id, caller, index, offset, bytes] = check.list(params, 5);
      const received = await receiver.append(refOf(id, caller), {
        index: check.count(index),
        offset: check.count(offset),
        bytes: check.bytes(bytes, { atMost: FRAME_BYTES_MAX }),
      });
      return { kind: 'bytes', bytes: Buffer.from(String(received)) };
    },
    [VERIFY_COMPANION_METHOD]: json(([id, file, isCopy]) =>
      receiver.hasCompanion(check.id(id), check.id<FileId>(file), isCopy === true),
    ),
    [UPLOAD_CHANGED_METHOD]: json(() => receiver.changed()),
    [UPLOAD_UNDO_METHOD]: inHouse(
      json(async ([id, isOwner, profile, undoKey]) => {
        const undoer = { isOwner: isOwner === true, profile: textOrNull(profile), undoKey: textOrNull(undoKey) };
        return encodeOutcome(await receiver.undo(check.text(id, TEXT_CHARACTERS_MAX), undoer));
      }),
    ),
    [UPLOAD_KEPT_METHOD]: inHouse(json(() => receiver.kept())),
    [UPLOAD_DISCARD_METHOD]: inHouse(
      json(async ([songs]) => {
        await receiver.discard(check.list(unpack(check.bytes(songs, { atMost: FRAME_BYTES_MAX }))).map(idOf<SongId>));
        return null;
      }),
    ),
    [UPLOAD_KNOWN_METHOD]: inHouse(
      json(([person, sinceMs]) => receiver.knownSongs(check.text(person, TEXT_CHARACTERS_MAX), check.count(sinceMs))),
    ),
  };
  return new Map(Object.entries(handlers));
}
