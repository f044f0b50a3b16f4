// Routes for corrections: tags and covers that people put right for the whole house.
import type { XStatic } from 'typebox/schema';
import { coverId } from '../../../lib/music/sidecars.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { SongId } from '../../../lib/ids.ts';
import { CHOSEN_COVER_BYTES_MAX, HTTP_PICTURE_BYTES_MAX, HTTP_SONGS_MAX, TAG_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Correction } from '../../../storage/library/correction.ts';
import { profileNamed } from '../../user-data/profile.ts';
import { pictureTypeOf } from '../../library/picture-type.ts';
import type { Route } from './index.ts';
import { SmallPictures } from '../../library/thumbnails.ts';
import { acknowledged, count, id, PageQuerySchema, pageOf, type PeoplePeer, profile, song, songs, text, time, withSongs, written, WrittenSchema } from './fields.ts';

/** Side lengths to try for a chosen cover. The first is enough for a screen. A smaller one follows if the picture still
 *  takes too many bytes, since every machine keeps it. */
const COVER_PIXELS = [1_000, 700, 500];

export const CorrectionsSchema = {
  type: 'object',
  required: ['total', 'corrections'],
  properties: {
    total: { ...count, description: 'Number of corrected songs' },
    corrections: {
      type: 'array',
      items: {
        type: 'object',
        required: ['songId', 'fields', 'song'],
        properties: {
          songId: id,
          fields: {
            type: 'array',
            items: { type: 'object', required: ['field', 'value', 'by', 'correctedAtMs'], properties: { field: text, value: { type: ['string', 'integer'] }, by: text, correctedAtMs: time } },
          },
          song,
        },
      },
    },
  },
} as const;
export type CorrectionsJson = XStatic<typeof CorrectionsSchema>;

const tag = { type: 'string', maxLength: 4 * TAG_CHARACTERS_MAX } as const;
const number = { type: 'integer', minimum: 0, maximum: 9_999, description: 'Corrected number; 0 for none' } as const;
const some = { ...songs, minItems: 1 } as const;
const CorrectBodySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['profile', 'songs'],
  properties: { profile, songs: some, title: tag, artist: tag, album: tag, track: number, year: number, cover: { type: 'string', description: 'Picture (JPEG, PNG or WebP) in base64' } },
} as const;
const UndoBodySchema = { type: 'object', additionalProperties: false, required: ['profile', 'songs'], properties: { profile, songs: some } } as const;
const UndoneSchema = { type: 'object', required: ['undone', 'acknowledged'], properties: { undone: count, acknowledged } } as const;
export type UndoneJson = XStatic<typeof UndoneSchema>;

export const correctionRoutes = (peer: PeoplePeer): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/corrections',
    summary: 'List corrected songs, with their new tags',
    audience: 'listener',
    query: PageQuerySchema,
    answer: CorrectionsSchema,
    handle: async ({ query }): Promise<CorrectionsJson> => {
      const all = await peer.people((people) => [...people.corrections.all()]);
      const page = pageOf(all, query).map(([songId, fields]) => ({
        songId,
        fields: [...fields].map(([field, { value, by, at }]) => ({ field: field as string, value, by: by as string, correctedAtMs: at })),
      }));
      return { total: all.length, corrections: await withSongs(peer, page) };
    },
  },
  {
    method: 'POST',
    path: '/api/corrections',
    summary: 'Correct tags or the cover of songs, for everybody. The files stay as they are.',
    audience: 'member',
    body: CorrectBodySchema,
    bodyBytesMax: Math.ceil((HTTP_PICTURE_BYTES_MAX * 4) / 3) + HTTP_SONGS_MAX * 64,
    answer: WrittenSchema,
    handle: async ({ body: { profile: name, songs: ids, cover, ...fields } }) => {
      const picture = cover === undefined ? undefined : await coverFrom(cover as string);
      return written(peer.people(({ corrections }) => corrections.correct(profileNamed(name as string), ids as SongId[], { ...(fields as Correction), picture })));
    },
  },
  {
    method: 'POST',
    path: '/api/corrections/undo',
    summary: 'Undo the corrections that a profile made to songs',
    audience: 'member',
    body: UndoBodySchema,
    answer: UndoneSchema,
    handle: ({ body }) => peer.people(({ corrections }) => corrections.undo(profileNamed(body.profile as string), body.songs as SongId[])),
  },
];

/** Decodes a cover, and shrinks it to what a page needs if this machine can.
 *  @throws PeerError BAD_FILE */
async function coverFrom(base64: string): Promise<Uint8Array> {
  const picture = Buffer.from(base64, 'base64');
  if (pictureTypeOf(picture) === undefined) throw new PeerError('BAD_FILE', 'this picture is not a JPEG, PNG or WebP file');
  let small: Uint8Array = picture;
  for (const pixels of COVER_PIXELS) {
    small = (await new SmallPictures().get(coverId(picture), pixels, async () => picture)) ?? picture;
    if (small.byteLength <= CHOSEN_COVER_BYTES_MAX) break;
  }
  return small;
}
