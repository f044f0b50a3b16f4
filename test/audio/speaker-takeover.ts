// An album on a real renderer continues while the computer that drives it is killed, unplugged, stopped or cut off from
// the others. bench/network-speakers.ts measures the silence.
import { skip } from '../lab/world.ts'; // first: it runs this file again in a world of its own
import t from 'tap';
import { describe, jumpsOf, type Passage } from '../lab/coded-album.ts';
import { TESTS_AT_ONCE } from '../fixtures/concurrency.ts';
import { effort } from '../fixtures/effort.ts';
import { programMissing } from '../lab/peers.ts';
import { RENDERER_KINDS, type RendererKind, rendererMissing } from '../lab/renderers.ts';
import { type Speaker, SpeakerHouse } from '../lab/speaker-house.ts';
import { type Fault, loseDriver } from '../lab/takeovers.ts';
import { until } from '../lab/until.ts';

const SONG_SECONDS = 40;
const SONGS = [1, 2, 3, 4].map((number) => ({ number, seconds: SONG_SECONDS }));
const ALBUM_SECONDS = SONGS.length * SONG_SECONDS;
/** A renderer may report whole seconds, and the driver tolerates a small difference from the queue. */
const TOLERANCE_SECONDS = 3;
const VOLUME = 75;
const ALL_FAULTS: readonly Fault[] = [
  ...Array.from({ length: 10 }, (): Fault[] => ['kill', 'cable']).flat(),
  'stop',
  'partition',
];
/** The short form tries each fault on one of the renderers. */
const FAULTS = effort<Readonly<Record<RendererKind, readonly Fault[]>>>({
  short: { gmediarender: ['kill', 'partition'], rygel: ['cable', 'stop'] },
  long: { gmediarender: ALL_FAULTS, rygel: ALL_FAULTS },
});

/** Whether the album went on where it was. Music may be left out for as long as the silence lasted. */
function follows(before: Passage, next: Passage): boolean {
  const moved = (next.song - before.song) * SONG_SECONDS + next.fromSeconds - before.toSeconds;
  const skipped = moved < -ALBUM_SECONDS / 2 ? moved + ALBUM_SECONDS : moved;
  return skipped > -TOLERANCE_SECONDS && skipped < (next.startMs - before.endMs) / 1_000 + TOLERANCE_SECONDS;
}

t.jobs = TESTS_AT_ONCE;
for (const kind of RENDERER_KINDS) {
  void t.test(kind, { skip: skip || programMissing() || rendererMissing(kind) }, async (t) => {
    const house = await SpeakerHouse.open({ name: `takeover-${kind}`, kinds: [kind], songs: SONGS });
    t.teardown(() => house.close());
    const [speaker] = house.speakers as [Speaker];
    await speaker.renderer.setVolume(VOLUME);
    await speaker.play(1, { repeat: 'all' });

    for (const fault of FAULTS[kind]) {
      // A song's last seconds are a case of their own, which bench/network-speakers.ts measures.
      const position = (): number => speaker.renderer.transcript.passages().at(-1)?.toSeconds ?? 0;
      await until('it is in mid-song', position, (seconds) => seconds > 3 && seconds < SONG_SECONDS - 10);
      const { passages, drivers } = await loseDriver(house, speaker, fault);
      t.comment(`${fault}: ${drivers.join(' > ')}: ${describe(passages)}`);
      const continues = passages.slice(1).every((next, i) => follows(passages[i] as Passage, next));
      t.ok(continues, `${fault}: the album continues where it was`, { heard: describe(passages) });
      const restarts = passages.filter(({ song, fromSeconds }, i) => song === passages[i - 1]?.song && fromSeconds < 0);
      t.same(restarts, [], `${fault}: no song starts again`);
      // When a partition heals, the two sides may have to settle on one driver.
      const handoversMax = fault === 'partition' ? 2 : 1;
      t.ok(drivers.length - 1 <= handoversMax, `${fault}: the computers don't fight over the device`, { drivers });
      t.ok(jumpsOf(passages).length <= handoversMax, `${fault}: the music only jumps at a handover`);
      t.equal((await speaker.queue())?.playing, true, `${fault}: the queue is still playing`);
    }
    t.equal(await speaker.renderer.volume(), VOLUME, 'no computer changed the volume');
  });
}
