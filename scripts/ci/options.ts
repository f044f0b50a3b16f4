// The options that .ci/run passes on, which choose the shards.
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { SHARD_COUNT } from './plan.ts';

/** Holds a number that only grows. After the last shard it names the first again. */
const TURN_PATH = '.ci/shard';

function committedShard(): number {
  const turn = readFileSync(TURN_PATH, 'utf8').trim();
  if (!/^[1-9]\d*$/.test(turn)) throw new Error(`${TURN_PATH} must hold a whole number from 1 up.`);
  return ((Number(turn) - 1) % SHARD_COUNT) + 1;
}

/** Throws if the options are wrong. @returns the numbers of the shards to run, counted from 1 */
export function chooseShards(args: readonly string[]): number[] {
  const { values } = parseArgs({ args, options: { shard: { type: 'string' }, all: { type: 'boolean' } } });
  const shards = Array.from({ length: SHARD_COUNT }, (_, index) => index + 1);
  if (values.shard === undefined) return values.all ? shards : [committedShard()];

  if (values.all) throw new Error('Choose either --shard or --all.');
  if (!shards.includes(Number(values.shard))) throw new Error(`--shard takes a number from 1 to ${SHARD_COUNT}.`);
  return [Number(values.shard)];
}
