// Routes for covers and lyrics.
import { PeerError } from '../../../lib/errors.ts';
import type { SongId } from '../../../lib/ids.ts';
import type { Millis } from '../../../lib/time.ts';
import type { ApiPictures } from '../api-pictures.ts';
import { goneSignal } from '../audio.ts';
import { CoverParamsSchema, CoverQuerySchema, LyricsSchema } from '../picture-schemas.ts';
import { pictureTypeOf } from '../../library/picture-type.ts';
import type { Route } from './index.ts';
import { SongParamsSchema } from '../schemas.ts';
import { SmallPictures } from '../../library/thumbnails.ts';

/** A cover's id is the hash of its content, so nothing else is ever at its address. */
const FOR_EVER = 'private, max-age=31536000, immutable';

const SMALL_TIMEOUT_MS: Millis = 15_000;

export function pictureRoutesOf(pictures: ApiPictures): readonly Route[] {
  const small = new SmallPictures();
  return [
    {
      method: 'GET',
      path: '/api/covers/:id',
      summary: 'Get a cover, in its original size or smaller',
      audience: 'party',
      params: CoverParamsSchema,
      query: CoverQuerySchema,
      type: 'image/*',
      handle: async ({ params, query: { size } }, _request, reply) => {
        const id = params.id as string;
        // Other clients may wait for the same small picture. So it is made even if this client disconnects.
        const picture = await (size === undefined
          ? pictures.cover(id, goneSignal(reply))
          : small.get(id, size as number, () => pictures.cover(id, AbortSignal.timeout(SMALL_TIMEOUT_MS))));
        const type = picture === null ? undefined : pictureTypeOf(picture);
        if (type === undefined) throw new PeerError('NOT_FOUND', 'no online machine has this cover');
        return reply.headers({ 'cache-control': FOR_EVER, 'content-type': type }).send(picture);
      },
    },
    {
      method: 'GET',
      path: '/api/songs/:id/lyrics',
      summary: 'Get the lyrics of a song, with the time of each line if known',
      audience: 'listener',
      params: SongParamsSchema,
      answer: LyricsSchema,
      handle: async ({ params }, _request, reply) => {
        const lyrics = await pictures.lyrics(params.id as SongId, goneSignal(reply));
        if (lyrics === null) throw new PeerError('NOT_FOUND', 'there are no lyrics for this song');
        return lyrics;
      },
    },
  ];
}
