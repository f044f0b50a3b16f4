// Pinning an album on a computer that has as many pins as it may have.
import t from 'tap';
import type { Collection } from '../../../lib/api/copies.ts';
import { PINNED_COLLECTIONS_MAX } from '../../../lib/limits.ts';
import { Offline, type OfflineOptions } from '../../../peer/copies/offline.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';

const album = (id: string): Collection => ({ kind: 'album', id });

t.test("a deleted album's pin only makes way for a pin that is accepted", async (t) => {
  const pins = new Set(['deleted', ...Array.from({ length: PINNED_COLLECTIONS_MAX - 1 }, (_, i) => `kept ${i}`)]);
  const song = { audio: 'song', sizeBytes: 100, is: () => false, holders: { owners: [], copiers: [] } };
  const library = {
    recordings: { encodingsOf: (id: string) => [id] },
    song: () => song,
    entry: () => song,
    albumsUnder: () => [],
  };
  const offline = new Offline({
    tasks: testTasks(),
    store: {
      get collections() {
        return [...pins].map(album);
      },
      setCollection: async ({ id }: Collection, isPinned: boolean) => void (isPinned ? pins.add(id) : pins.delete(id)),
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

  await t.rejects(offline.set(album('large'), true), { message: /these songs need/ });
  t.strictSame(pinned(), ['deleted']);

  await offline.set(album('small'), true);
  t.strictSame(pinned(), ['small']);
  await t.rejects(offline.set(album('another'), true), { message: /at most/ });
});
