// The holders of a cached song follow the catalog, which applies changes some time after they arrive.
import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import { contentId, type PayloadId, type PeerId } from '../../../lib/ids.ts';
import { systemClock } from '../../../lib/time.ts';
import { Keeping } from '../../../peer/copies/keeping.ts';

t.test('a copy becomes the last one even if the catalog is busy when its original fails', async (t) => {
  const self = contentId<PeerId>('self');
  const owner = contentId<PeerId>('owner');
  const healthy = contentId<PayloadId>('healthy');
  const failing = contentId<PayloadId>('failing');
  const unreadable = new Set<string>();
  const songOf = (id: string) => ({
    id,
    files: [{ description: { song: id, payload: id } }],
    copiers: [self],
    ...(unreadable.has(id) ? { owners: [], unreadable: [owner] } : { owners: [owner] }),
  });
  let catalogWork = Promise.resolve();
  const keeping = new Keeping({
    cache: { has: () => true, payloads: () => [healthy, failing] },
    catalog: {
      complete: () => catalogWork,
      songs: async (ids) => ids.map(songOf) as never,
      audiosOf: (payload) => [payload] as never,
    },
    clock: systemClock,
    deletedWorth: () => undefined,
    onFound() {},
    onRead() {},
    trouble: (error) => t.error(error),
  });
  catalogWork = Promise.reject(new Error('the catalog is not open yet'));
  catalogWork.catch(() => {});
  keeping.cacheChanged(healthy);
  await keeping.settled();
  catalogWork = Promise.resolve();
  keeping.load();
  await keeping.settled();

  let finishWork = () => {};
  catalogWork = new Promise((resolve) => (finishWork = resolve));
  keeping.cacheChanged(healthy);
  await setImmediate();
  catalogWork = catalogWork.then(() => setImmediate()).then(() => void unreadable.add(failing));
  keeping.cacheChanged(failing);
  finishWork();
  await keeping.settled();
  t.strictSame(
    [failing, healthy].map((payload) => keeping.lookUp(payload).holders?.owners),
    [[], [owner]],
  );
});
