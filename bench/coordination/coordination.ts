// How long nobody does what one has to do: from the loss of the coordinator, or of who holds a role, until all that live agree on
// others, in five network namespaces (test/lab).
//   node bench/coordination/coordination.ts [rounds]
//
// Time counts from the signal, or from the command that cuts the cable, until an answer shows that all is well again, so it holds a
// few milliseconds of asking. All data is on a tmpfs.
import { skip } from '../../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { loadavg } from 'node:os';
import { Lab } from '../../test/lab/lab.ts';
import { FiveOfUs } from './fail-over-peers.ts';
import { summary } from '../figures.ts';

const ROUNDS = Number(process.argv[2] ?? 20);
/** A frame passes two ports of the switch, so that 30 of 100 are lost between two hosts. */
const PORT_LOSS_PERCENT = 100 * (1 - Math.sqrt(0.7));
/** Peers rank equally after a minute; it is not waited for where somebody just tries this out. */
const READY_FROM_ROUNDS = 10;

if (skip) throw new Error(`this bench needs network namespaces: ${skip}`);
const lab = await Lab.create({ name: 'coordination', hosts: 5 });
const times = new Map<string, number[]>();
const loads: number[] = [];
try {
  const peers = await FiveOfUs.start(lab, { ready: ROUNDS >= READY_FROM_ROUNDS });
  const recordOf = (who: string) => (way: string, ms: number): void => {
    const name = `${who}, ${way}`;
    times.set(name, [...(times.get(name) ?? []), ms]);
  };
  for (let round = 1; round <= ROUNDS; round++) {
    loads.push(loadavg()[0] as number);
    await peers.round(recordOf(`${peers.name}, no loss`));
    await lab.loss('all', PORT_LOSS_PERCENT);
    await peers.round(recordOf(`${peers.name}, 30% loss`));
    await lab.heal();
  }
  await peers.close();
} catch (error) {
  // what was measured until then is shown all the same
  console.log(`ended in round ${loads.length}: ${(error as Error).message}`);
  process.exitCode = 1;
} finally {
  await lab.close();
}

console.log(`five hosts, ${loads.length} rounds, load average ${Math.min(...loads).toFixed(1)} to ${Math.max(...loads).toFixed(1)}; from the loss until it is replaced, ms:`);
for (const [name, values] of times) console.log(`  ${name}: ${summary(values, 0)}`);
console.log(`lost frames: each port of the switch loses ${PORT_LOSS_PERCENT.toFixed(1)}% each way, which is 30% between two hosts`);
process.exit();
