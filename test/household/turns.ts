// Lets two computers of a network run one after the other, so that neither hears of what the other one did.
import type { World } from './action.ts';
import { switchOn } from './actions/computers.ts';
import { synced } from './checks.ts';

interface Turn {
  readonly computer: string;
  act(): Promise<unknown>;
}

export async function switchOff({ house, model }: World, computer: string): Promise<void> {
  await house.stop(computer);
  model.computer(computer).state = 'off';
}

/** Afterwards, all the computers that were on are on again. */
export async function takeTurns(world: World, first: Turn, second: Turn): Promise<void> {
  const { model } = world;
  const others = model.onlineOthersOf(first.computer).map(({ name }) => name);
  for (const name of others) await switchOff(world, name);
  await first.act();
  await synced(world);
  await switchOff(world, first.computer);
  await switchOn(world, second.computer);
  await synced(world);
  await second.act();
  for (const name of [first.computer, ...others]) if (name !== second.computer) await switchOn(world, name);
}
