// Machines fail while they serve a song. Small servers play the machines, so that each dies at an exact byte.
import type { Test } from 'tap';
import { mp3, wav } from '../../fixtures/audio.ts';
import type { EngineBrowser } from './browser.ts';
import type { MusicServer, ServedFile } from './server.ts';
import { songOf } from './sounds.ts';
import { type Heard, isSame, withoutWaits } from './types.ts';

/** The machine that sends a song, once it was sent up to this byte. On a busy computer that may be any of them. */
const senderOf = (machines: readonly MusicServer[], byte: number): Promise<MusicServer> =>
  Promise.race(machines.map((machine) => machine.sent(byte).then(() => machine)));

/** Puts one file on both machines. @param times how much quicker than the song they send it */
function serve(machines: readonly MusicServer[], id: string, seconds: number, times: number): number {
  const bytes = wav({ seconds });
  const file = { bytes, etag: id, bytesPerSecond: (bytes.length / seconds) * times };
  for (const { songs } of machines) songs.set(id, [file]);
  return bytes.length;
}

export async function testKillsAndPulledCable(t: Test, browser: EngineBrowser): Promise<void> {
  const machines = [await browser.machine(t), await browser.machine(t)] as const;
  const call = await browser.pageOf(t, machines);
  const bytes = serve(machines, 'long.wav', 9, 5);
  const heard = call<Heard>('listen', [songOf('long.wav', 9)]);
  let dead: MusicServer | undefined;
  for (const part of [0.2, 0.4]) {
    const serving = await senderOf(machines, bytes * part);
    await dead?.start();
    await serving.die();
    dead = serving;
  }
  const serving = await senderOf(machines, bytes * 0.75);
  await dead?.start();
  serving.isSilent = true;
  t.ok(isSame(await heard), JSON.stringify(await heard));
  t.same((await heard).events, ['loading', 'playing', 'idle', 'ended']);
}

export async function testOtherFile(t: Test, browser: EngineBrowser): Promise<void> {
  const machines = [await browser.machine(t), await browser.machine(t)] as const;
  const call = await browser.pageOf(t, machines);
  const seconds = 4;
  const fileOf = async (title: string): Promise<ServedFile> => {
    const bytes = await mp3({ seconds, tags: { title } });
    return { bytes, etag: String(title.length), bytesPerSecond: (bytes.length / seconds) * 2.5 };
  };
  const a = await fileOf('x');
  const b = await fileOf('x'.repeat(5_000));
  machines[0].songs.set('other.mp3', [a]).set('both.mp3', [a, b]);
  machines[1].songs.set('other.mp3', [b]).set('both.mp3', [b, a]);
  for (const song of ['other.mp3', 'both.mp3']) {
    const heard = call<Heard>('listen', [songOf(song, seconds)]);
    const serving = await senderOf(machines, 30_000);
    await serving.die();
    t.ok(isSame(await heard), `${song}: ${JSON.stringify(await heard)}`);
    await serving.start();
  }
  t.ok(machines.some(({ asked }) => asked.some((path) => /both\.mp3\/audio\?file=/.test(path))));
}

export async function testElementFailover(t: Test, browser: EngineBrowser): Promise<void> {
  const machines = [await browser.machine(t), await browser.machine(t)] as const;
  const call = await browser.pageOf(t, machines);
  const bytes = serve(machines, 'new.wav', 3, 2);
  // No slices are made of a format that the engine does not know.
  const events = call<string[]>('eventsOf', [{ ...songOf('new.wav', 3), codec: 'new' }]);
  await (await senderOf(machines, bytes / 2)).die();
  t.strictSame(withoutWaits(await events).slice(-3), ['playing', 'idle', 'ended']);
  t.ok(machines.every(({ asked }) => asked.some((path) => path.includes('new.wav'))));
}
