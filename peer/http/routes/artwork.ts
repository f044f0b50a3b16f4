// Routes for covers and lyrics.
import type { artworkRoutes, LyricsJson } from '../../../lib/api/artwork.ts';
import type { SongParamsSchema } from '../../../lib/api/songs.ts';
import { PeerError } from '../../../lib/errors.ts';
import { pictureTypeOf } from '../../../lib/pictures/picture-type.ts';
import { within } from '../../library/libraries.ts';
import type { LyricsRequest } from '../../lookup/lyrics-lookup.ts';
import { goneSignal } from '../audio.ts';
import { playbackAccessOf } from '../auth/playback-access.ts';
import { viewerOf } from '../auth/viewers.ts';
import type { Handlers, RouteCall } from '../route.ts';
import { written } from '../shared.ts';

/** A cover's id is the hash of its content, so nothing else is ever at its address. */
const FOR_EVER = 'private, max-age=31536000, immutable';

const NO_SUCH_COVER = 'no online computer has this cover';

/** @param options.size longest side in pixels; by default, the original size @throws PeerError NOT_FOUND */
export async function coverOf(
  { core, reply }: Pick<RouteCall<unknown>, 'core' | 'reply'>,
  id: string,
  { size, jpeg }: { readonly size: number | undefined; readonly jpeg?: boolean },
): Promise<{ readonly picture: Uint8Array; readonly type: string }> {
  const { sharing, shownCovers, lookup } = await core.session();
  const { pictures, thumbnails } = sharing;
  const picture = await (size === undefined
    ? pictures.cover(id, goneSignal(reply))
    : thumbnails.get(id, size, { jpeg }));
  const type = picture === null ? undefined : pictureTypeOf(picture);
  if (picture !== null && type !== undefined) return { picture, type };
  const advice = !lookup.isOn && shownCovers.sourceOf(id) ? '; turn lookups on to fetch it again' : '';
  throw new PeerError('NOT_FOUND', NO_SUCH_COVER + advice);
}

async function lyricsOf(
  call: RouteCall<{ readonly params: typeof SongParamsSchema; readonly scope: 'limit' }>,
  from: LyricsRequest['from'],
): Promise<LyricsJson> {
  const { privateListener } = await viewerOf(call);
  const session = await call.core.session();
  const id = await playbackAccessOf(call).findId(call.params.id);
  const lyrics = id && (await session.lyrics.get(id, { from, privateListener }, goneSignal(call.reply)));
  if (!lyrics) throw new PeerError('NOT_FOUND', 'there are no lyrics for this song');
  return lyrics;
}

export const artworkHandlers: Handlers<typeof artworkRoutes> = {
  'GET /api/covers/:id': async (call) => {
    const { params, query, reply } = call;
    if (!(await playbackAccessOf(call).seesCover(params.id))) throw new PeerError('NOT_FOUND', NO_SUCH_COVER);

    const { picture, type } = await coverOf(call, params.id, { size: query.size });
    return reply.headers({ 'cache-control': FOR_EVER, 'content-type': type }).send(picture);
  },

  'POST /api/albums/:id/cover/reject': async ({ params, core, scope }) => {
    const library = await (await core.session()).catalog.library();
    const album = library.album(params.id);
    if (!album?.foundCover || !within(library, scope.limit).album(album))
      throw new PeerError('NOT_FOUND', 'this album has no cover that was found online');
    return written(core.people(({ lookup }) => lookup.rejectCover(album.id)));
  },

  'GET /api/songs/:id/lyrics': (call) => lyricsOf(call, call.query.lookup === false ? 'prefetch' : 'view'),

  'POST /api/songs/:id/lyrics/lookup': (call) => lyricsOf(call, 'button'),

  'POST /api/songs/:id/lyrics/reject': async (call) => {
    const id = await playbackAccessOf(call).id(call.params.id);
    return written((await call.core.session()).lyrics.reject(id));
  },
};
