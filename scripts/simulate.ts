// `npm run simulate`: starts one of the three simulations, which reads the remaining arguments itself.
const USAGE = `Usage: npm run simulate -- SIMULATION [ARGUMENT...]
  network [--seed FIRST] [--seeds COUNT]  random networks in virtual time
  household FIRST [COUNT]                 random stories of a family, on real peers
  listening FIRST [LAST]                  random stories of listening, in virtual time

For example: npm run simulate -- household 1 5`;

const ENTRY_POINTS = new Map([
  ['network', './sim.mjs'],
  ['household', '../test/household/main.ts'],
  ['listening', '../test/sim/listening/main.ts'],
]);

const [name = ''] = process.argv.splice(2, 1);
const entryPoint = ENTRY_POINTS.get(name);
if (entryPoint === undefined) {
  console.error(USAGE);
  process.exit(2);
}

await import(entryPoint);
