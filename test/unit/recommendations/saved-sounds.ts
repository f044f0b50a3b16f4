// A start restores the sounds from their summary, and falls back to the registers whenever that could be wrong.
import t from 'tap';
import { contentId, type SongId } from '../../../lib/ids.ts';
import { encodeSound, SOUND_NUMBERS, soundKey } from '../../../lib/music/audio-features.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { SavedSounds } from '../../../peer/recommendations/saved-sounds.ts';
import { Sounds } from '../../../peer/recommendations/sounds.ts';

const COUNT = 2_500;
const idOf = (i: number): SongId => contentId<SongId>(`${i}`);
const soundOf = (i: number): Int16Array => Int16Array.from({ length: SOUND_NUMBERS }, (_, n) => i - 100 * n);

function diskOf() {
  const log: Operation[] = [];
  const disk = { summary: undefined as Uint8Array | undefined, savedAt: 0 };
  const write = (i: number, sound: Int16Array | null = soundOf(i)): Operation =>
    log[log.push({ key: soundKey(idOf(i)), value: sound && encodeSound(sound) } as Operation) - 1] as Operation;
  for (let i = 0; i < COUNT; i++) write(i);
  const start = async () => {
    const sounds = new Sounds();
    let decoded = 0;
    const since = async function* () {
      yield log.slice(disk.savedAt).map(({ key }) => key);
    };
    const saved = new SavedSounds({
      sounds,
      store: {
        async *registers(prefix: string) {
          const latest = new Map(log.filter(({ key }) => `${key}\0`.startsWith(prefix)).map((one) => [one.key, one]));
          decoded += latest.size;
          yield [...latest.values()];
        },
      },
      summaries: {
        read: async () => disk.summary && { bytes: disk.summary, origins: [], since: since() },
        save: async (_, pack) => void Object.assign(disk, { summary: pack(), savedAt: log.length }),
      },
    });
    await saved.load();
    return { sounds, saved, decoded };
  };
  return { disk, write, start };
}

const isWhole = (sounds: Sounds, count: number): boolean =>
  sounds.size === count &&
  Array.from({ length: count }).every((_, i) => `${sounds.numbersOf(idOf(i))}` === `${soundOf(i)}`);

t.test('later starts only decode the sounds that were written since', async (t) => {
  const { write, start } = diskOf();
  t.equal((await start()).decoded, COUNT);
  write(COUNT);
  const { sounds, decoded } = await start();
  t.same([decoded, isWhole(sounds, COUNT + 1)], [1, true]);
});

t.test('a damaged summary is replaced', async (t) => {
  const { disk, start } = diskOf();
  await start();
  for (const damage of [
    (bytes: Uint8Array) => bytes.subarray(0, 5_000),
    (bytes: Uint8Array) => bytes.fill(7, 90_000, 90_002),
  ]) {
    disk.summary = damage(disk.summary as Uint8Array);
    const { sounds, decoded } = await start();
    t.same([decoded, isWhole(sounds, COUNT), (await start()).decoded], [COUNT, true, 0]);
  }
});

t.test('a withdrawn sound is forgotten at the next start, so that it is published again', async (t) => {
  const { write, start } = diskOf();
  const { saved } = await start();
  saved.refresh([write(3, null), ...Array.from({ length: COUNT }, (_, i) => write(COUNT + i))]);
  await saved.close();
  t.notOk((await start()).sounds.has(idOf(3)));
  write(4, null);
  const { sounds } = await start();
  t.same(
    [3, 4, 5].map((i) => sounds.has(idOf(i))),
    [false, false, true],
  );
});
