// On a terminal, `roles` shows whether each service is running.
import t from 'tap';
import { roleTable } from '../../../bin/output/status.ts';
import { colorsFor } from '../../../bin/output/table.ts';

t.test('running, idle, unknown and unhealthy services fit 80 columns', async (t) => {
  const held = { holder: 'a', name: 'kitchen', token: '12.1a2b3c4d.1', heldMs: 600_000, healthy: true, why: null };
  const text = roleTable(
    [
      { ...held, role: 'gateway', running: true, runsIn: 'thread' },
      { ...held, role: 'users' },
      { ...held, role: 'music', healthy: false, why: 'the music service did not respond in time' },
      { ...held, role: 'recommendations', running: false, runsIn: 'process' },
    ],
    { width: 80, colors: colorsFor({}) },
  );
  t.strictSame(text.split('\n'), [
    'ROLE             HOLDER   AGE     SERVICE            TOKEN',
    'gateway          kitchen  10 min  running (thread)   12.1a2b3c4d.1',
    'users            kitchen  10 min  healthy            12.1a2b3c4d.1',
    'music            kitchen  10 min  unhealthy          12.1a2b3c4d.1',
    'recommendations  kitchen  10 min  idle (no process)  12.1a2b3c4d.1',
    '',
    'music: the music service did not respond in time',
    'An idle service starts when it is needed.',
  ]);
});
