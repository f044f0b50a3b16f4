// An album on the Cast test receiver continues while its drivers are killed, and a receiver that fails is reported.
import { skip, installed } from '../world.ts'; // first: it runs this file again in a world of its own
import t from 'tap';
import { CastSpeaker } from '../cast-speaker.ts';
import { breaksOf, describe, jumpsOf, songsOf } from '../coded-album.ts';
import { meet } from '../network.ts';
import { type Peer, programMissing } from '../peers.ts';
import { SpeakerHouse } from '../speaker-house.ts';
import { until } from '../until.ts';

const LONG_SECONDS = 60;
const SONGS = [8, 8, LONG_SECONDS, LONG_SECONDS].map((seconds, index) => ({ number: index + 1, seconds }));
const KILLS = 10;
/** The driver tolerates a small difference from the queue. */
const TOLERANCE_SECONDS = 3;

const missing = skip || programMissing() || (!installed('ffmpeg') && 'ffmpeg not installed');
t.test('a Cast device', { skip: missing }, async (t) => {
  const house = await SpeakerHouse.open({ name: 'google-cast', kinds: [], songs: SONGS });
  t.teardown(() => house.close());
  const kitchen = await CastSpeaker.start(house, { name: 'Kitchen', port: 8009, person: 'Anna' });
  const group = await CastSpeaker.start(house, { name: 'Upstairs', port: 32_187, person: 'Ben' });
  const count = (type: string): number => kitchen.report.commands.filter((command) => command.type === type).length;
  /** The computers that sent commands, in turn. */
  const drivers = (): string[] =>
    kitchen.report.commands.map(({ host }) => host).filter((host, i, hosts) => host !== hosts[i - 1]);

  await t.test('plays an album, with each next song preloaded', async (t) => {
    await kitchen.play([1, 2, 3, 4]);
    await kitchen.hear('the third song plays', ({ song }) => song === 3);
    t.comment(describe(kitchen.report.passages));
    t.strictSame(songsOf(kitchen.report.passages), [1, 2, 3]);
    t.ok(count('QUEUE_INSERT') > 0);
  });

  await t.test('continues through ten kills of its driver', async (t) => {
    const before = drivers().length;
    const sinceMs = kitchen.report.nowMs;
    for (let kill = 1; kill <= KILLS; kill += 1) {
      await kitchen.hear('it is in mid-song', ({ song, toSeconds }) => song > 2 && toSeconds < LONG_SECONDS - 10);
      const victim = house.peers.find(({ host }) => host.address === drivers().at(-1)) as Peer;
      const loads = count('LOAD');
      house.avoid(victim);
      await victim.process.kill('SIGKILL');
      await until('another computer takes over', () => count('LOAD') > loads, Boolean);
      await kitchen.hear('the music continues');
      await house.restart(victim);
      await meet(house.peers);
    }
    await kitchen.hear('it is still playing');
    const passages = kitchen.report.passages.filter(({ endMs }) => endMs > sinceMs);
    t.comment(describe(passages));
    t.equal(drivers().length - before, KILLS, 'each kill causes one handover, so no two computers fight', {
      drivers: drivers(),
    });
    const songs = songsOf(passages);
    t.strictSame(
      songs,
      songs.map((_, i) => ((i + 2) % SONGS.length) + 1),
      'no song is skipped',
    );
    const jumps = breaksOf(passages).filter(
      ({ silentMs, skippedSeconds = 0 }) => Math.abs(skippedSeconds) > silentMs / 1_000 + TOLERANCE_SECONDS,
    );
    t.strictSame(jumps, [], 'each driver continues where the music was');
    t.strictSame([count('LAUNCH'), count('SET_VOLUME')], [1, 0], 'none restarts the player or changes the volume');
  });

  await t.test('is left alone while it is idle', async (t) => {
    await until('no computer is connected', () => group.report.connections === 0, Boolean);
    t.strictSame(group.report.commands, []);
  });

  await t.test('pauses, seeks and resumes', async (t) => {
    await group.play([3, 4]);
    await group.hear('it plays');
    await group.update({ playing: false });
    const isSilent = (): boolean => group.report.nowMs - (group.report.passages.at(-1)?.endMs ?? 0) > 1_000;
    await until('it is silent', isSilent, Boolean);
    await group.update({ playing: true, positionMs: 30_000 });
    await group.hear('it plays from there', ({ fromSeconds, toSeconds }) => fromSeconds > 29 && toSeconds > 33);
    t.strictSame(songsOf(group.report.passages), [3]);
  });

  await t.test('is reported when it fails, and disturbs nothing else', async (t) => {
    const sinceMs = group.report.nowMs;
    const problem = async (): Promise<string> => (await kitchen.device())?.problem ?? '';
    const faults = [
      ['SIGSTOP', /respond|reach|not on the network/],
      ['SIGKILL', /respond|reach|not on the network/],
      ['SIGUSR2', /invalid response/],
    ] as const;
    for (const [signal, message] of faults) {
      process.kill(kitchen.process.pid, signal);
      t.pass((await until('the problem is reported', problem, (text) => message.test(text))).value);
      await until('the queue is paused', async () => (await kitchen.queue())?.playing === false, Boolean);
      await kitchen.process.kill('SIGKILL');
      await kitchen.switchOn();
      await kitchen.play([3, 4]);
      await kitchen.hear('it plays again after a restart');
      await until('the message is gone', problem, (text) => text === '');
    }
    await group.hear('the other one is still playing');
    t.strictSame(jumpsOf(group.report.passages.filter(({ endMs }) => endMs > sinceMs)), []);
    t.notOk((await group.device())?.problem);
    t.notOk(house.peers.some(({ process }) => process.ended));
  });
});
