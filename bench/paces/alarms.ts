// Times an alarm in a house that was resting, when the computer whose turn is first has been unplugged. The speaker
// belongs to the computer whose turn is last, so a third one has to find it and ring it.
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { DeviceJson } from '../../lib/api/playback.ts';
import { ACTIVE_FOR_MS } from '../../lib/pace.ts';
import type { Millis } from '../../lib/time.ts';
import { type Passage, Transcript, writeCodedAlbum } from '../../test/lab/coded-album.ts';
import { Lab } from '../../test/lab/lab.ts';
import { musicFolder } from '../../test/lab/music.ts';
import { agree, meet } from '../../test/lab/network.ts';
import { rest } from '../../test/lab/pace.ts';
import { apiOf, type Peer, type StartOptions, startPeer } from '../../test/lab/peers.ts';
import { SoundCard } from '../../test/lab/sound-card.ts';
import { until } from '../../test/lab/until.ts';
import { Goals } from '../goals.ts';

const UNPLUGGED_SECONDS = [1, 70];
/** From setting an alarm until the cable may be pulled or the alarm wakes the house: a minute, and some rest. */
const QUIET_MS = ACTIVE_FOR_MS + 10_000;
const MINUTE_MS = 60_000;

const nameOf = (seconds: number): string => `an alarm is heard, with the first computer unplugged ${seconds} s before`;

async function restart({ host, process }: Peer, options: Pick<StartOptions, 'args' | 'env'>): Promise<Peer> {
  await process.kill('SIGTERM');
  return startPeer(host, { folders: [musicFolder(host)], ...options });
}

async function ringAlarms(goals: Goals<string>, seconds: number, endAt: number): Promise<void> {
  const lab = await Lab.create({ name: `alarm-${seconds}`, hosts: 4 });
  for (const host of lab.hosts) writeCodedAlbum(musicFolder(host), 'Morning', [{ number: 1, seconds: 20 }]);
  const card = await SoundCard.start(join(lab.directory, 'card'));
  const transcript = new Transcript();
  transcript.follow(card);

  // Computers take their turns in the order of their ids, which are only known after a start.
  const started = await Promise.all(lab.hosts.map((host) => startPeer(host, { folders: [musicFolder(host)] })));
  const [lowest, second, third, highest] = started.sort((a, b) => (a.id < b.id ? -1 : 1)) as [Peer, Peer, Peer, Peer];
  // A computer without roles is missed last, so the others keep waiting for its answers.
  const first = await restart(lowest, { args: ['--roles', 'none'] });
  const bedroom = await restart(highest, { args: ['--speaker'], env: card.stereo() });
  const peers = [first, second, third, bedroom];
  await meet(peers);
  await agree(peers, 1);
  const api = await apiOf(bedroom);
  const devices = (): Promise<DeviceJson[]> => api.get('/api/devices');
  const [speaker] = (await until('the speaker is listed', devices, ({ length }) => length > 0)).value;

  const leadMs = QUIET_MS + Math.max(seconds * 1_000, MINUTE_MS);
  for (let round = 0; ; round++) {
    const dueAt = Math.ceil((Date.now() + leadMs) / MINUTE_MS) * MINUTE_MS;
    if (round > 0 && dueAt > endAt) break;
    const when = { time: new Date(dueAt).toISOString().slice(11, 16), timeZone: 'UTC' };
    await api.post('/api/alarms', { profile: 'Anna', ...when, device: speaker?.id, volume: 100, fadeSeconds: 0 });
    await rest(peers);
    const pullAt = dueAt - seconds * 1_000;
    if (Date.now() > pullAt) throw new Error("the house didn't rest before the alarm");
    await sleep(pullAt - Date.now());
    await lab.cable(first.host, 'down');
    await sleep(dueAt - Date.now());
    const dueMs = transcript.nowMs - (Date.now() - dueAt);
    const heard = (): Passage | undefined => transcript.passages(dueMs)[0];
    const { value: passage } = await until('the alarm is heard', heard, Boolean);
    goals.record(nameOf(seconds), (passage as Passage).startMs - dueMs);
    await api.post('/api/alarms/stop', {});
    await lab.cable(first.host, 'up');
    await meet(peers);
  }
  await lab.close();
  card.stop();
}

export async function measureAlarms(durationMs: Millis): Promise<void> {
  const endAt = Date.now() + durationMs;
  const goals = new Goals(
    Object.fromEntries(UNPLUGGED_SECONDS.map((seconds) => [nameOf(seconds), { limitMs: 2_000 }])),
  );
  await Promise.all(UNPLUGGED_SECONDS.map((seconds) => ringAlarms(goals, seconds, endAt)));
  goals.report();
}
