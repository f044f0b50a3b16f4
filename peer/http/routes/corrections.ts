// Routes for corrections: tags and covers that people put right for the whole house.
import type { correctionRoutes } from '../../../lib/api/corrections.ts';
import { CHOSEN_COVER_BYTES_MAX } from '../../../lib/limits.ts';
import { pictureDecoder } from '../../library/picture-decoder.ts';
import type { Handlers } from '../route.ts';
import { pageOf, songData, withSongs, written } from '../shared.ts';

/** Side lengths to try for a chosen cover. The first is enough for a screen. A smaller one follows if the picture still
 *  takes too many bytes, since every machine keeps it. */
const COVER_PIXELS = [1_000, 700, 500];

export const correctionHandlers: Handlers<typeof correctionRoutes> = {
  'GET /api/corrections': async ({ query, core }) => {
    const all = await songData(core, ({ corrections }) => [...corrections.byTrack()]);
    const nameOf = await core.people(({ profiles }) => profiles.currentName);
    const page = pageOf(all, query).map(([songId, fields]) => ({
      songId,
      fields: [...fields].map(([field, { value, by, at }]) => ({ field, value, by: nameOf(by), correctedAtMs: at })),
    }));
    return { total: all.length, corrections: await withSongs(core, page) };
  },

  'POST /api/corrections': async ({ body: { profile: _, songs: ids, cover, ...fields }, who, core }) => {
    const picture = cover === undefined ? undefined : await coverFrom(cover);
    return written(core.people(({ corrections }) => corrections.correct(who, ids, { ...fields, picture })));
  },

  'POST /api/corrections/undo': ({ body, who, core }) =>
    core.people(({ corrections }) => corrections.undo(who, body.songs)),
};

/** Checks that a cover decodes, and shrinks it to what the web app needs if this computer can.
 *  @throws PeerError BAD_FILE, TOO_LARGE */
export async function coverFrom(base64: string): Promise<Uint8Array> {
  const picture = Buffer.from(base64, 'base64');
  let small: Uint8Array = picture;
  for (const pixels of COVER_PIXELS) {
    small = await pictureDecoder.shrink(picture, pixels, { verify: true });
    if (small.byteLength <= CHOSEN_COVER_BYTES_MAX) break;
  }
  return small;
}
