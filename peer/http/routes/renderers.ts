// Routes through which network speakers get songs and covers. The audio itself is served by `GET /play/:key`.
import { isIP, SocketAddress } from 'node:net';
import type { rendererRoutes } from '../../../lib/api/songs.ts';
import { PeerError } from '../../../lib/errors.ts';
import { createRendererPaths } from '../../speakers/renderer-media.ts';
import { goneSignal } from '../audio.ts';
import { addressOf, RENDERER_CORS } from '../auth/origins.ts';
import { DLNA_IMAGE_HEADERS } from '../../streaming/dlna.ts';
import type { Handlers } from '../route.ts';
import { coverOf } from './artwork.ts';
import { found } from '../shared.ts';

/** Fits DLNA's profile for small pictures, which allows 640 by 480 pixels. */
const COVER_SIDE = 480;

export const rendererHandlers: Handlers<typeof rendererRoutes> = {
  'POST /api/renderer-media': async ({ body, core, playUrls, reply }) => {
    const { song, contentTypes, fromMs = 0 } = body;
    const client = clientAddressOf(body.host);
    const request = { song, contentTypes, fromMs, client, signal: goneSignal(reply) };
    return (await createRendererPaths(core, playUrls, request)).paths;
  },

  'GET /play/:key/cover.jpg': async ({ params, core, playUrls, request, reply }) => {
    const id = found(playUrls.coverOf(params.key, addressOf(request)), 'cover URL, or it has expired');
    const { picture, type } = await coverOf({ core, reply }, id, { size: COVER_SIDE, jpeg: true });
    return reply.headers({ ...DLNA_IMAGE_HEADERS, ...RENDERER_CORS, 'content-type': type }).send(picture);
  },
};

/** An IP address, spelled as `addressOf` spells it. */
function clientAddressOf(host: string): string {
  const version = isIP(host);
  if (version === 0) throw new PeerError('BAD_USAGE', "host must be the renderer's IP address");
  return new SocketAddress({ address: host, family: version === 4 ? 'ipv4' : 'ipv6' }).address.replace(/^::ffff:/, '');
}
