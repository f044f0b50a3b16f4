// Ways to lose the computer that drives a network speaker, shared by a scenario and a benchmark.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Passage } from './coded-album.ts';
import { meet } from './network.ts';
import type { Peer } from './peers.ts';
import type { Speaker, SpeakerHouse } from './speaker-house.ts';
import { until } from './until.ts';

export type Fault = 'kill' | 'cable' | 'stop' | 'partition';

/** Long enough for two computers that both want the device to take it from each other several times. */
const WATCH_MS = 5_000;

export interface Takeover {
  /** From just before the fault until the victim has been back for a while. */
  readonly passages: readonly Passage[];
  /** The computers that served the renderer, in order, beginning with the victim. */
  readonly drivers: readonly string[];
}

/** Applies a fault to the driver while music is playing, waits for another computer to take over, and ends the fault. */
export async function loseDriver(house: SpeakerHouse, speaker: Speaker, fault: Fault): Promise<Takeover> {
  const { lab } = house;
  const { renderer } = speaker;
  const drivers: string[] = [];
  const driver = async (): Promise<string | undefined> => {
    const name = (await speaker.driver())?.name;
    if (name !== undefined && name !== drivers.at(-1)) drivers.push(name);
    return name;
  };
  const watch = async (ms: number): Promise<void> => {
    for (const endMs = speaker.nowMs + ms; speaker.nowMs < endMs; await sleep(250)) await driver();
  };
  const { value: name } = await until('a computer drives the speaker', driver, Boolean);
  const victim = house.peers.find((peer) => peer.name === name) as Peer;
  house.avoid(victim);
  const others = house.peers.filter((peer) => peer !== victim).map(({ host }) => host);
  const sinceMs = speaker.nowMs - 500;

  if (fault === 'cable') await lab.cable(victim.host, 'down');
  else if (fault === 'partition') await lab.partition([victim.host], others);
  else await victim.process.kill(fault === 'kill' ? 'SIGKILL' : 'SIGTERM');

  // A partitioned driver still reaches the device, so either side may end up with it.
  if (fault === 'partition') await watch(3 * WATCH_MS);
  else {
    await until('another computer takes over', driver, (now) => now !== undefined && now !== name);
    await renderer.stillPlays();
  }

  if (fault === 'cable') await lab.cable(victim.host, 'up');
  else if (fault === 'partition') await lab.heal();
  else await house.restart(victim);
  await meet(house.peers);
  await watch(WATCH_MS);
  await renderer.stillPlays();
  return { passages: renderer.transcript.passages(sinceMs), drivers };
}
