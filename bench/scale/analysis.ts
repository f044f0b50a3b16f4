// Gives a library the results of audio analysis without decoding, so that no analysis runs during a measurement.
import { networkHash, openNetwork } from '../../lib/crypto/network-key.ts';
import { hex, type PeerId } from '../../lib/ids.ts';
import { SOUND_NUMBERS } from '../../lib/music/audio-features.ts';
import { parseHoldingKey } from '../../lib/music/song.ts';
import { integerBetween, seededRandom } from '../../lib/random.ts';
import { AudioAnalysis } from '../../peer/recommendations/describing.ts';
import { IdleDetector } from '../../peer/recommendations/idle.ts';
import { Sounds } from '../../peer/recommendations/sounds.ts';
import { Replica } from '../../peer/replication/replica.ts';
import { openDatabase } from '../../storage/database.ts';
import { FileStore } from '../../storage/file-store.ts';
import { Catalog } from '../../storage/library/catalog.ts';
import { stateOf } from '../../storage/stores/network-states.ts';
import { OperationStore } from '../../storage/operation-store.ts';
import { SoundStore } from '../../storage/stores/sound-store.ts';
import { replicaOptions } from '../../test/fixtures/replica.ts';
import { testTasks } from '../../test/fixtures/parts/tasks.ts';

async function ownerOfFiles(store: OperationStore): Promise<PeerId> {
  for await (const operations of store.registers('holding/'))
    for (const { origin, key } of operations) if (parseHoldingKey(key)) return origin;
  throw new Error('the data folder has no songs');
}

/**
 * Analyses every file with an instant decoder. The results stay in the data folder.
 * @param data the data folder of a stopped peer that owns all songs of its open network
 */
export async function analyseInstantly(
  data: string,
  { network, files }: { readonly network: string; readonly files: number },
): Promise<void> {
  const database = await openDatabase(data);
  const store = new OperationStore(database, await stateOf(database, hex(networkHash(openNetwork(network)))));
  const self = await ownerOfFiles(store);
  const replica = await Replica.open(replicaOptions(self, store));
  const catalog = new Catalog({ store, self, onError: console.error });
  // The analysis has no timer that keeps a process alive.
  const keepAlive = setInterval(() => undefined, 1_000);
  try {
    catalog.load();
    await catalog.complete();
    const sounds = new Sounds();
    replica.listen({ changed: (_, winners) => catalog.refresh(winners) });
    replica.listen({ changed: (_, winners) => void sounds.refresh(winners) });
    const random = seededRandom(1);
    const nextSound = () => Int16Array.from({ length: SOUND_NUMBERS }, () => integerBetween(random, -3_000, 3_000));
    await new Promise<void>((resolve, reject) => {
      const analysis: AudioAnalysis = new AudioAnalysis({
        tasks: testTasks(),
        self,
        catalog,
        sounds,
        files: new FileStore(database),
        store: new SoundStore(database),
        isOnline: () => false,
        write: (changes) => replica.write(changes),
        idle: new IdleDetector({ isPlaying: () => false, isOnBattery: async () => false, load: () => 0 }),
        makeReader: () => ({
          describe: async () => ({ kind: 'described', sound: nextSound() }),
          close: async () => undefined,
        }),
        onError: reject,
        onProgress: () => void (analysis.isWorking || resolve()),
        delayMs: 0,
      });
      analysis.look();
    });
    if (sounds.size < files) throw new Error(`only ${sounds.size} songs were analysed`);
  } finally {
    clearInterval(keepAlive);
    await replica.close();
    await catalog.close();
    await database.close();
  }
}
