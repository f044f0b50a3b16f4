// Corrected tags and covers.
import { HTTP_PICTURE_BYTES_MAX, HTTP_SONGS_MAX, SPLIT_SONGS_MAX, TAG_CHARACTERS_MAX } from '../limits.ts';
import { acknowledged, count, id, paging, profile, songId, songIds, text, time, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, integer, object, type Schema, string } from './schema.ts';
import { song } from './songs.ts';

const tagValue: Schema<string | number> = { type: ['string', 'integer'] };

const CorrectionsSchema = object({
  total: { ...count, description: 'Number of edited songs' },
  corrections: array(
    object({
      songId: id,
      fields: array(object({ field: text, value: tagValue, by: text, correctedAtMs: time })),
      song,
    }),
  ),
});
export type CorrectionsJson = Infer<typeof CorrectionsSchema>;

const tag = string({ maxLength: 4 * TAG_CHARACTERS_MAX });
const tagNumber = integer({ minimum: 0, maximum: 9_999, description: 'New number; 0 for none' });
const some = { ...songIds, minItems: 1 };

const editedAtMs = { ...time, description: 'Identifies this change, for POST /api/corrections/revert' };
const EditedSchema = object({ editedAtMs, acknowledged });
const UndoneSchema = object({ undone: count, editedAtMs, acknowledged });

const songOrAlbum = string({ pattern: '^(al-)?[0-9a-f]{32}$', description: 'ID of a song or an album' });
const VersionParamsSchema = input({ id: songOrAlbum });

export const correctionRoutes = {
  'GET /api/versions/:id': {
    summary: 'List the parts that a song or album could be split into',
    audience: 'listener',
    scope: 'limit',
    params: VersionParamsSchema,
    response: object(
      {
        parts: array(object({ songId: id, song, songs: count }), { description: 'Each with its first song' }),
        isEdited: { ...flag, description: 'Whether someone has split or merged it' },
      },
      {
        songs: array(object({ songId: id, song }), { description: "An album's songs that can be chosen for a split" }),
      },
    ),
  },
  'POST /api/versions/:id/split': {
    summary: 'List one part of a song or album as a version of its own, for everyone',
    audience: 'member',
    scope: 'limit',
    params: VersionParamsSchema,
    body: input(
      { profile, name: { ...tag, description: 'Name of the version, such as "Mono"' } },
      {
        part: songId,
        songs: { ...some, maxItems: SPLIT_SONGS_MAX, description: 'Songs of an album to split off, instead of a part' },
      },
    ),
    bodyBytesMax: 64 * SPLIT_SONGS_MAX,
    response: WrittenSchema,
  },
  'POST /api/versions/:id/merge': {
    summary: 'Merge another song or album into this one, for everyone',
    audience: 'member',
    scope: 'limit',
    params: VersionParamsSchema,
    body: input({ profile, other: songOrAlbum }),
    response: WrittenSchema,
  },
  'POST /api/versions/:id/undo': {
    summary: 'Undo the split or merge that made this song or album, so that its tags decide again',
    audience: 'member',
    scope: 'limit',
    params: VersionParamsSchema,
    body: input({ profile }),
    response: WrittenSchema,
  },
  'GET /api/corrections': {
    summary: 'List edited songs with their new tags',
    audience: 'listener',
    scope: 'limit',
    query: input({}, paging),
    response: CorrectionsSchema,
  },
  'GET /api/corrections/:id/spoken-genre': {
    summary: 'Get the genre that last made a song an audiobook or a podcast, in an edit or in its files',
    audience: 'listener',
    scope: 'limit',
    params: input({ id: songId }),
    response: object({}, { genre: { ...text, description: 'Missing if it has always been music' } }),
  },
  'POST /api/corrections': {
    summary: 'Edit the tags or cover of songs for everyone. The files are not modified.',
    audience: 'member',
    scope: 'limit',
    body: input(
      { profile, songs: some },
      {
        title: tag,
        artist: {
          ...tag,
          description: "The songs stay on their album. It follows once its artist's songs all have this",
        },
        albumArtist: { ...tag, description: "For a whole album, this also replaces that name in the songs' artists" },
        album: tag,
        disc: tagNumber,
        genre: { ...tag, description: 'Replaces all genres; empty for none' },
        track: tagNumber,
        year: tagNumber,
        cover: { ...text, description: 'Base64-encoded image (JPEG, PNG or WebP)' },
      },
    ),
    bodyBytesMax: Math.ceil((HTTP_PICTURE_BYTES_MAX * 4) / 3) + HTTP_SONGS_MAX * 64,
    response: EditedSchema,
  },
  'POST /api/corrections/undo': {
    summary: "Undo a profile's edits to songs",
    audience: 'member',
    scope: 'limit',
    body: input({ profile, songs: some }),
    response: UndoneSchema,
  },
  'POST /api/corrections/revert': {
    summary: "Take back one of a profile's edits or undos, and restore what it replaced",
    audience: 'member',
    scope: 'limit',
    body: input({ profile, editedAtMs: integer({ minimum: 0, description: 'From the response to that change' }) }),
    response: EditedSchema,
  },
} as const satisfies Routes;
