// Routes for queues, which this API calls playback sessions.
import type { queueRoutes } from '../../../lib/api/queues.ts';
import { PeerError } from '../../../lib/errors.ts';
import { profileNamed } from '../../user-data/profile.ts';
import type { Handlers } from '../route.ts';
import { written } from './shared.ts';

export const queueHandlers: Handlers<typeof queueRoutes> = {
  'GET /api/playback-sessions': async ({ query, core }) => {
    const queues = await core.people((made) => made.queues.of(profileNamed(query.profile).profile));
    return [...queues].map(([device, { songs, index, positionMs, playing, at }]) => ({
      device,
      queue: [...songs],
      index,
      positionMs,
      playing,
      savedAtMs: at,
    }));
  },

  'POST /api/playback-sessions': ({ body, core }) => {
    const { device, queue, index, positionMs, playing } = body;
    if (index >= Math.max(1, queue.length))
      throw new PeerError('BAD_USAGE', 'the index is beyond the end of the queue');
    const said = { songs: queue, index, positionMs, playing };
    return written(core.people(({ queues }) => queues.save(profileNamed(body.profile), device, said)));
  },
};
