// Corrected tags and covers.
import { HTTP_PICTURE_BYTES_MAX, HTTP_SONGS_MAX, TAG_CHARACTERS_MAX } from '../limits.ts';
import { acknowledged, count, id, paging, profile, songIds, text, time, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, type Infer, input, integer, object, type Schema, string } from './schema.ts';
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

const UndoneSchema = object({ undone: count, acknowledged });

export const correctionRoutes = {
  'GET /api/corrections': {
    summary: 'List edited songs with their new tags',
    audience: 'listener',
    query: input({}, paging),
    response: CorrectionsSchema,
  },
  'POST /api/corrections': {
    summary: 'Edit the tags or cover of songs for everyone. The files are not modified.',
    audience: 'member',
    body: input(
      { profile, songs: some },
      {
        title: tag,
        artist: tag,
        album: tag,
        genre: { ...tag, description: 'Replaces all genres; empty for none' },
        track: tagNumber,
        year: tagNumber,
        cover: { ...text, description: 'Base64-encoded image (JPEG, PNG or WebP)' },
      },
    ),
    bodyBytesMax: Math.ceil((HTTP_PICTURE_BYTES_MAX * 4) / 3) + HTTP_SONGS_MAX * 64,
    response: WrittenSchema,
  },
  'POST /api/corrections/undo': {
    summary: "Undo a profile's edits to songs",
    audience: 'member',
    body: input({ profile, songs: some }),
    response: UndoneSchema,
  },
} as const satisfies Routes;
