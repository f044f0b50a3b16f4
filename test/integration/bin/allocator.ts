// A peer that is started by hand gets the C library's settings, as a service does.
import { readFileSync } from 'node:fs';
import t from 'tap';
import { PROGRAM } from '../../fixtures/command.ts';
import { startProgram } from '../../fixtures/released.ts';
import { networkOf } from '../../fixtures/whole-peer.ts';

const skip = process.platform !== 'linux' && 'only Linux has these settings';

t.test('start has the settings in the process that it was started as', { skip }, async (t) => {
  const env = { ...process.env, MALLOC_ARENA_MAX: undefined };
  const { pid } = await startProgram(t, PROGRAM, ['--data', t.testdir(), '--network', networkOf(t)], env);
  t.match(readFileSync(`/proc/${pid}/environ`, 'utf8'), 'MALLOC_ARENA_MAX=1\0');
});
