// Routes for corrections: tags and covers that people put right for the whole house.
import type { correctionRoutes } from '../../../lib/api/corrections.ts';
import { PeerError } from '../../../lib/errors.ts';
import { CHOSEN_COVER_BYTES_MAX } from '../../../lib/limits.ts';
import { coverId } from '../../../lib/music/sidecars.ts';
import { pictureTypeOf } from '../../library/picture-type.ts';
import { SmallPictures } from '../../library/thumbnails.ts';
import { profileNamed } from '../../user-data/profile.ts';
import type { Handlers } from '../route.ts';
import { pageOf, withSongs, written } from './shared.ts';

/** Side lengths to try for a chosen cover. The first is enough for a screen. A smaller one follows if the picture still
 *  takes too many bytes, since every machine keeps it. */
const COVER_PIXELS = [1_000, 700, 500];

export const correctionHandlers: Handlers<typeof correctionRoutes> = {
  'GET /api/corrections': async ({ query, core }) => {
    const all = await core.people((people) => [...people.corrections.all()]);
    const page = pageOf(all, query).map(([songId, fields]) => ({
      songId,
      fields: [...fields].map(([field, { value, by, at }]) => ({ field, value, by, correctedAtMs: at })),
    }));
    return { total: all.length, corrections: await withSongs(core, page) };
  },

  'POST /api/corrections': async ({ body: { profile: name, songs: ids, cover, ...fields }, core }) => {
    const picture = cover === undefined ? undefined : await coverFrom(cover);
    return written(
      core.people(({ corrections }) => corrections.correct(profileNamed(name), ids, { ...fields, picture })),
    );
  },

  'POST /api/corrections/undo': ({ body, core }) =>
    core.people(({ corrections }) => corrections.undo(profileNamed(body.profile), body.songs)),
};

/** Decodes a cover, and shrinks it to what a page needs if this machine can.
 *  @throws PeerError BAD_FILE */
async function coverFrom(base64: string): Promise<Uint8Array> {
  const picture = Buffer.from(base64, 'base64');
  if (pictureTypeOf(picture) === undefined)
    throw new PeerError('BAD_FILE', 'this picture is not a JPEG, PNG or WebP file');
  let small: Uint8Array = picture;
  for (const pixels of COVER_PIXELS) {
    small = (await new SmallPictures().get(coverId(picture), pixels, async () => picture)) ?? picture;
    if (small.byteLength <= CHOSEN_COVER_BYTES_MAX) break;
  }
  return small;
}
