// Pinning a playlist on a computer that has as many pins as it may have.
import t from 'tap';
import type { Collection } from '../../../lib/api/copies.ts';
import { PINNED_COLLECTIONS_MAX } from '../../../lib/limits.ts';
import { Offline, type OfflineOptions } from '../../../peer/copies/offline.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';

const playlist = (id: string): Collection => ({ kind: 'playlist', id });

t.test("a deleted playlist's pin only makes way for a pin that is accepted", async (t) => {
  const pins = new Set(['deleted', ...Array.from({ length: PINNED_COLLECTIONS_MAX - 1 }, (_, i) => `kept ${i}`)]);
  const song = { audio: 'song', sizeBytes: 100, is: () => false, holders: { owners: [], copiers: [] } };
  const library = {
    recordings: { encodingsOf: (id: string) => [id] },
    song: () => song,
    entry: () => song,
  };
  const offline = new Offline({
    tasks: testTasks(),
    store: {
      get collections() {
        return [...pins].map(playlist);
      },
      pinCollection: async ({ id }: Collection) => void pins.add(id),
      unpinCollection: async ({ id }: Collection) => void pins.delete(id),
    },
    cache: { bytesMax: 10, roomFor: () => 10 },
    catalog: { complete: async () => undefined, library: async () => library },
    copying: { jobs: [] },
    contentsOf: async ({ id }: Collection) =>
      id === 'deleted' ? undefined : { id, name: id, songs: id === 'large' ? ['song'] : [] },
    fullCopy: () => false,
    offsiteRate: () => undefined,
    onError: t.error,
  } as unknown as OfflineOptions);
  const pinned = (): string[] => [...pins].filter((id) => !id.startsWith('kept'));

  await t.rejects(offline.set(playlist('large'), true), { message: /these songs need/ });
  t.strictSame(pinned(), ['deleted']);

  await offline.set(playlist('small'), true);
  t.strictSame(pinned(), ['small']);
  await t.rejects(offline.set(playlist('another'), true), { message: /at most/ });
});
