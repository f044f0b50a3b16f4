// Adding music from any device. Every computer serves these routes, and forwards an upload to the computer with the
// inbox, which is a music folder that accepts uploads. Deleting files is here too, because it works like an undo.
import { count, diskPath, fileId, id, OkSchema, peerId, profile, text, time } from './fields.ts';
import type { Routes } from './route.ts';
import {
  array,
  extensible,
  flag,
  type Infer,
  input,
  integer,
  nullable,
  object,
  oneOf,
  orNull,
  type Parsed,
  string,
} from './schema.ts';
import { TrashOutcomeSchema } from './trash-outcome.ts';
import { UPLOAD_FILES_MAX, UPLOAD_PATH_CHARACTERS_MAX } from './upload-limits.ts';

const uploadId = string({ pattern: '^[0-9a-f]{64}$' });
const undoKey = string({ pattern: '^[0-9a-f]{32}$' });
const size = integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
const computer = { id, name: text };

const InboxSettingSchema = object(
  {
    path: { ...nullable(text), description: 'Null if this computer accepts no uploads' },
    suggestedPath: text,
    quotaBytes: count,
    usedBytes: { ...count, description: 'Size of everything in the folder, and of unfinished uploads' },
    isMissing: { ...flag, description: "Whether the folder can't be found, as when its disk is unplugged" },
  },
  { musicFolder: { ...text, description: 'The music folder that it is in. Removing that one turns uploads off.' } },
);
export type InboxSettingJson = Infer<typeof InboxSettingSchema>;

const AlbumSchema = object({
  id: { ...nullable(text), description: 'Null while the album is not in the library' },
  title: text,
  artist: text,
  songs: count,
});

const UploadsSchema = object({
  inboxes: array(object({ ...computer, freeBytes: count, isMissing: flag }), {
    description: 'Online computers that accept uploads, the default one first',
  }),
  recent: array(
    object(
      { id: uploadId, profile: text, atMs: time, songs: count, albums: array(AlbumSchema) },
      { canUndo: { ...flag, description: 'Whether release 0.5 or later stored it' } },
    ),
    {
      description: 'Uploads that added songs on online computers, newest first',
    },
  ),
});
export type UploadsJson = Infer<typeof UploadsSchema>;

const ResultSchema = object(
  {
    path: { ...text, description: "As uploaded. A file in a ZIP has the ZIP's path in front." },
    kind: oneOf(['song', 'cover', 'lyrics', 'cue', 'other']),
    outcome: {
      ...oneOf(['added', 'known', 'skipped']),
      description: 'A known file is in the library already, byte for byte, and was not stored again',
    },
    reason: {
      ...nullable(extensible(['not-music', 'bad-audio', 'no-song'])),
      description: "Why it was skipped: it isn't music, the scanner refused it, or it belongs to no stored song",
    },
    storedAs: { ...nullable(text), description: 'Path inside the inbox' },
    songId: nullable(id),
    title: text,
    artist: text,
    hasOtherVersion: { ...flag, description: 'Whether the library has this song with other tags or in another format' },
    verified: {
      ...count,
      description: 'Places where this very file was read and found intact. Below 2 unless two of them are independent.',
    },
  },
  { isLibraryFile: { ...flag, description: "Whether the uploader's copy seems to be the one in a music folder" } },
);
export type UploadResultJson = Infer<typeof ResultSchema>;

const SecondDiskSchema = {
  ...object({
    name: { ...nullable(text), description: 'Null unless a backup disk is known to have them' },
    songs: count,
    verified: count,
  }),
  description: 'Copies of its own files that a computer keeps on an independent disk',
};

const UploadSchema = object(
  {
    id: uploadId,
    profile: text,
    inbox: object(computer),
    state: oneOf(['receiving', 'checking', 'done', 'failed']),
    error: nullable(object({ code: text, message: text })),
    files: array(object({ path: text, bytes: count, receivedBytes: count })),
    results: array(ResultSchema, { description: 'Empty until the upload is done' }),
    albums: array(AlbumSchema),
    songs: { ...count, description: 'Audio files that were added or known' },
    holders: array(object({ ...computer, songs: count, verified: count }, { secondDisk: SecondDiskSchema }), {
      description: 'Online computers, with how many of those files each one holds and has verified',
    }),
    mayDelete: {
      ...oneOf(['nothing', 'songs', 'everything']),
      description:
        'The files that were verified in two independent places. With `songs`, keep those whose `verified` is below 2.',
    },
    isCopying: { ...flag, description: 'Whether `mayDelete` may still improve with the computers that are online' },
  },
  {
    undoKey: { ...undoKey, description: 'Only from POST /api/uploads. In an open house, it proves who uploaded.' },
    isUndone: { ...flag, description: 'Whether it was undone, and not put back completely' },
    isRemoved: { ...flag, description: 'Whether some of its songs have left the library, as with their music folder' },
  },
);
export type UploadJson = Infer<typeof UploadSchema>;

const OfferedFilesSchema = array(
  input(
    { path: string({ minLength: 1, maxLength: UPLOAD_PATH_CHARACTERS_MAX }), bytes: size },
    { modifiedMs: { ...size, description: 'Needed to continue an upload without its ID' } },
  ),
  { minItems: 1, maxItems: UPLOAD_FILES_MAX },
);
export type OfferedFile = Infer<typeof OfferedFilesSchema>[number];

const ChosenFileSchema = input({ file: fileId, path: diskPath });
export type ChosenFile = Parsed<typeof ChosenFileSchema>;

const params = input({ id: uploadId });

export const uploadRoutes = {
  'GET /api/inbox': {
    summary: 'Show the folder in which this computer accepts uploads',
    audience: 'machine',
    scope: 'none',
    response: InboxSettingSchema,
  },
  'POST /api/inbox': {
    summary: 'Accept uploads into a folder, which is created and shared if necessary, or with null stop accepting them',
    audience: 'machine',
    scope: 'none',
    body: input({ path: orNull(diskPath) }, { quotaBytes: size }),
    response: InboxSettingSchema,
  },
  'GET /api/uploads': {
    summary: 'List the computers that accept uploads, and who has added what. A `catalog` event follows each change.',
    audience: 'listener',
    scope: 'limit',
    response: UploadsSchema,
  },
  'POST /api/uploads': {
    summary: "Start an upload, or return this person's unfinished upload of the same files",
    audience: 'member',
    scope: 'none',
    body: input({ profile, files: OfferedFilesSchema }, { inbox: peerId }),
    bodyBytesMax: 1_000_000,
    response: UploadSchema,
  },
  'POST /api/uploads/:id/files/:index': {
    summary: "Append bytes to a file. They are ignored unless `offset` equals the file's `receivedBytes`.",
    audience: 'member',
    scope: 'none',
    params: input({ id: uploadId, index: count }),
    query: input({ offset: size }),
    upload: true,
    uncounted: true,
    response: object({ receivedBytes: count }),
  },
  'POST /api/uploads/:id/finish': {
    summary: 'Check the uploaded files and add them to the library. The work continues after the response.',
    audience: 'member',
    scope: 'none',
    params,
    response: UploadSchema,
  },
  'GET /api/uploads/:id': {
    summary: "Show an upload's progress and results. Once it is done, this has its copies verified.",
    audience: 'member',
    scope: 'none',
    params,
    response: UploadSchema,
  },
  'POST /api/uploads/:id/cancel': {
    summary: 'Cancel an unfinished upload, and delete what has arrived',
    audience: 'member',
    scope: 'none',
    params,
    response: OkSchema,
  },
  'POST /api/uploads/:id/undo': {
    summary:
      'Move the unchanged files that an upload added to the trash. For its uploader or an owner, who in an open house ' +
      "need its `undoKey` or a computer's login.",
    audience: 'member',
    scope: 'none',
    params,
    body: input({}, { undoKey }),
    response: TrashOutcomeSchema,
  },
  'POST /api/files/delete': {
    summary: "Move files of this computer to the trash, as POST /api/songs/files lists them. None goes if any can't.",
    audience: 'machine',
    scope: 'limit',
    body: input({ computer: peerId, files: array(ChosenFileSchema, { minItems: 1, maxItems: UPLOAD_FILES_MAX }) }),
    bodyBytesMax: 1_000_000,
    response: TrashOutcomeSchema,
  },
} as const satisfies Routes;
