// Runs a second peer beside a computer's real one, and follows its advice in a shell.
import { skip } from '../world.ts';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { PROGRAM } from '../../fixtures/command.ts';
import { Lab } from '../lab.ts';
import { until } from '../until.ts';

t.test("a second peer's advice makes only its own house private", { skip }, async (t) => {
  const lab = await Lab.create({ name: 'second-peer', hosts: 1 });
  t.teardown(() => lab.close());
  const host = lab.host(1);
  const bin = join(host.directory, 'bin');
  mkdirSync(bin);
  symlinkSync(PROGRAM, join(bin, 'spotify-peer'));
  const env = { PATH: `${bin}:${process.env['PATH']}` };
  const shell = (line: string) => host.exec('sh', ['-c', line], { env });

  /** Starts a peer, and returns the command that it advises for making its house private. */
  async function start(name: string, options: string): Promise<string> {
    const peer = host.spawn('sh', ['-c', `cd && exec spotify-peer start ${options}`], { name, env });
    const advice = (): string => /to make it private, run: (.+)/.exec(peer.lines().join('\n'))?.[1] ?? '';
    await until(`${name} has started`, advice, Boolean);
    return advice();
  }

  t.equal(await start('real', ''), 'spotify-peer house close');
  const advice = await start('second', '--data ~/second --network dev');
  t.match(await shell(advice), { code: 0, stdout: /^The house 'dev' is private/ });

  const houseOf = async (options: string) => JSON.parse((await shell(`spotify-peer house --json ${options}`)).stdout);
  t.match(await houseOf('--data ~/second'), { name: 'dev', open: false });
  t.match(await houseOf(''), { name: 'home', open: true });
});
