import t from 'tap';
import { type FileId, type PayloadId, type PeerId, randomEpochId, randomId, type SongId } from '../../../lib/ids.ts';
import { copyKey, encodeCopy, GONE_SUFFIX, holdingKey } from '../../../lib/music/song.ts';
import { TRUE } from '../../../peer/replication/replication.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { openReplica } from '../../fixtures/replica.ts';

function newFile() {
  const song = randomId<SongId>();
  const file = randomId<FileId>();
  return { key: holdingKey(song, file), copy: { key: copyKey(randomId<PayloadId>()), value: encodeCopy([file]) } };
}

t.test('a computer keeps its own copies and their descriptions, each once, and no others', async (t) => {
  const { self, store, replica } = await openReplica(t, OperationStore);
  const copied = newFile();
  const deleted = newFile();
  const evicted = newFile();
  const copiedByOther = newFile();
  const origin = randomId<PeerId>();
  const epoch = randomEpochId();
  const needed = [copied.key, `${copied.key}/1`, deleted.key + GONE_SUFFIX];
  const operations = [
    ...[...needed, evicted.key, copiedByOther.key].map((key) => ({ key, value: TRUE })),
    copiedByOther.copy,
  ].map((change, i) => ({ ...change, origin, epoch, seq: i + 1, lamport: i + 1 }));
  await replica.apply({ origin, base: new Map(), vector: new Map([[epoch, operations.length]]), operations }, null);
  await replica.write([copied.copy, deleted.copy, { ...evicted.copy, value: null }]);

  const kept = (await store.keptOnAdoption(self)).map(({ key }) => key);
  t.same(kept.sort(), [...needed, copied.copy.key, deleted.copy.key].sort());
});
