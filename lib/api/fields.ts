// Fields and small schemas that several subjects share.
import type { DeviceId, FileId, PeerId, SongId } from '../ids.ts';
import { HTTP_PAGE_SONGS_MAX, HTTP_SONGS_MAX, PROFILE_CHARACTERS_MAX } from '../limits.ts';
import {
  alwaysTrue,
  anyObject,
  array,
  type Infer,
  integer,
  nullable,
  object,
  oneOf,
  type Schema,
  string,
} from './schema.ts';

export const text = string();
export const count = integer({ minimum: 0 });
export const time = {
  ...count,
  description: 'Wall-clock time in milliseconds since the Unix epoch. For display only.',
};

/** An id that handlers receive as a branded type. */
export const idOf = <T extends string>(): Schema<T> => string<T>({ pattern: '^[0-9a-f]{32}$' });
export const id = idOf<string>();
export const networkId = string({
  pattern: '^([0-9a-f]{32})?$',
  description: 'ID of the network; empty just after a start, until this computer has found or created its network',
});
export const maybeId = nullable(id);
export const songId = idOf<SongId>();
export const fileId = idOf<FileId>();
export const peerId = idOf<PeerId>();
export const originalsOn = {
  ...peerId,
  description: 'Only music whose originals are on this computer or its replacement. A forgotten computer is ignored.',
};
export const libraryId = integer({
  minimum: 1,
  maximum: 2 ** 31 - 1,
  description: 'Only this library, by its ID from /api/libraries. Default: all that the person may use.',
});
export const deviceId = idOf<DeviceId>();
export const albumId = string({ pattern: '^al-[0-9a-f]{32}$' });
export const artistId = string({ pattern: '^ar-[0-9a-f]{32}$' });
export const genreId = string({ pattern: '^ge-[0-9a-f]{32}$' });

export const songIds = array(songId, { maxItems: HTTP_SONGS_MAX });
export const albumIds = array(albumId, { maxItems: HTTP_SONGS_MAX });
export const artistIds = array(artistId, { maxItems: HTTP_SONGS_MAX });
export const genreIds = array(genreId, { maxItems: HTTP_SONGS_MAX });

/** The limit leaves room for names that get shorter when they are tidied. */
export const personName = string({ minLength: 1, maxLength: 4 * PROFILE_CHARACTERS_MAX });
export const profile = { ...personName, description: 'Profile name (case-insensitive)' };

export const diskPath = string({ minLength: 1, maxLength: 4_096, description: 'Full path on this computer' });

export const paging = { limit: integer({ minimum: 1, maximum: HTTP_PAGE_SONGS_MAX }), offset: count };

export const acknowledged = {
  ...oneOf(['replicated', 'local only']),
  description:
    'Durability of the change: replicated (also saved on another online computer) or local only (no other computer confirmed it in time)',
};
export const WrittenSchema = object({ acknowledged });
export type WrittenJson = Infer<typeof WrittenSchema>;

export const OkSchema = object({ ok: alwaysTrue });

export const PartsSchema = array(
  object(
    { text },
    {
      kind: { ...text, description: '`computer` (the one that answers), `command`, `run`, `tool` or a later kind' },
      program: { ...text, description: 'How the computer that answers runs spotify-peer' },
      args: array(text, { description: "A command's words after the program" }),
      computer: { ...text, description: 'Where to run the command, if not on the computer that answers' },
    },
  ),
  { description: 'The same text in parts, so that a client can adapt its commands and name the computer' },
);

export const ErrorSchema = object({
  error: object({ code: text, message: text }, { reason: text, values: anyObject, parts: PartsSchema }),
});
export type ErrorJson = Infer<typeof ErrorSchema>;

export const networkTag = {
  ...id,
  description: "One of the session's `networkTags`. Other networks refuse the request.",
};
