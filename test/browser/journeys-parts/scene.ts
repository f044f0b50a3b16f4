// Two computers on a LAN of the lab, and a browser with a sound card. Nothing in the lab has a route to the internet.
import { execFileSync } from 'node:child_process';
import { cp, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Test } from 'tap';
import { Lab } from '../../lab/lab.ts';
import { musicFolder } from '../../lab/music.ts';
import { NO_COPIES, type Peer, startPeer } from '../../lab/peers.ts';
import { SoundCard } from '../../lab/sound-card.ts';
import type { Engine } from './engine.ts';
import { Ear, writeAlbum } from './music.ts';
import { Tab } from './tab.ts';

export interface Scene {
  readonly lab: Lab;
  /** The computer that serves the page until it is killed. */
  readonly kitchen: Peer;
  /** It has the same files. */
  readonly attic: Peer;
  readonly tab: Tab;
  readonly ear: Ear;
  readonly isIphone: boolean;
}

/** A plain HTTP address on the LAN, which isn't a secure context. */
export const addressOf = ({ host, http }: Peer, path = '/'): string =>
  `http://${host.address}:${new URL(http).port}${path}`;

/** Connects the browser's device to the LAN, or takes it away. */
export function setWifi(state: 'up' | 'down'): void {
  execFileSync('ip', ['link', 'set', 'eth0', state]);
}

export async function openScene(t: Test, engine: Engine): Promise<Scene> {
  const lab = await Lab.create({ name: engine.name, hosts: 2 });
  const stops: (() => unknown)[] = [() => lab.close()];
  t.teardown(async () => {
    for (const stop of stops.reverse()) await stop();
  });
  execFileSync('ip', ['link', 'set', 'lo', 'up']);
  await lab.connectTest();
  stops.push(() => execFileSync('ip', ['link', 'delete', 'eth0']));

  const folder = join(lab.directory, 'browser');
  await mkdir(folder);
  const card = await SoundCard.start(join(lab.directory, 'sound'));
  const ear = new Ear(card);
  stops.push(
    () => card.stop(),
    () => ear.close(),
  );

  await writeAlbum(musicFolder(lab.host(1)));
  await cp(musicFolder(lab.host(1)), musicFolder(lab.host(2)), { recursive: true });
  const start = (number: number, name: string): Promise<Peer> =>
    startPeer(lab.host(number), { name, folders: [musicFolder(lab.host(number))], args: NO_COPIES });
  const [kitchen, attic, driver] = await Promise.all([
    start(1, 'kitchen'),
    start(2, 'attic'),
    engine.start(folder, card.stereo()),
  ]);
  stops.push(() => driver.quit());
  return { lab, kitchen, attic, tab: new Tab(driver), ear, isIphone: engine.isIphone };
}
