// Routes for queues, which this API calls playback sessions.
import type { queueRoutes } from '../../../lib/api/queues.ts';
import { PeerError } from '../../../lib/errors.ts';
import { isSomeoneElses, OWN_DEVICES_ONLY } from '../auth/device-access.ts';
import { playbackAccessOf } from '../auth/playback-access.ts';
import { readableProfile, viewerOf } from '../auth/viewers.ts';
import type { Handlers } from '../route.ts';
import { songData, written } from '../shared.ts';

export const queueHandlers: Handlers<typeof queueRoutes> = {
  'GET /api/playback-sessions': async (call) => {
    const who = await readableProfile(call, call.query.profile);
    const queues = await songData(call.core, (made) => made.queues.of(who));
    const open = call.scope.limit && (await playbackAccessOf(call).queues()).filter(({ profile }) => profile === who);
    const shown = [...queues].filter(([device]) => open?.some((one) => one.device === device) ?? true);
    return shown.map(([device, { songs, index, positionMs, playing, at }]) => ({
      device,
      queue: [...songs],
      index,
      positionMs,
      playing,
      savedAtMs: at,
    }));
  },

  'POST /api/playback-sessions': async (call) => {
    const { body, who, core } = call;
    const { device, queue, index, positionMs, playing } = body;
    if (index >= Math.max(1, queue.length))
      throw new PeerError('BAD_USAGE', 'the index is beyond the end of the queue');
    const viewer = await viewerOf(call);
    if (viewer.isGuest && (await isSomeoneElses(core, device, viewer.profile)))
      throw new PeerError('FORBIDDEN', OWN_DEVICES_ONLY);
    const said = { songs: queue, index, positionMs, playing };
    return written(core.remote.save({ who, device }, said));
  },
};
