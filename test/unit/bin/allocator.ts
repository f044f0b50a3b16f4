// `start` runs itself again with the C library's settings, at most once.
import t from 'tap';
import { ALLOCATOR_SETTINGS, restartWithAllocatorSettings } from '../../../bin/allocator.ts';

function restartOf(changes: object): unknown {
  let restart;
  restartWithAllocatorSettings({
    argv: ['/bin/node', 'peer.js', 'start', 'My Music'],
    argv0: 'node',
    env: { HOME: '/home' },
    execArgv: ['--trace-gc'],
    execPath: '/bin/node',
    platform: 'linux',
    execve: (...call) => (restart = call) as never,
    ...changes,
  });
  return restart;
}

t.test('the command keeps its arguments and environment', async (t) => {
  t.same(restartOf({}), [
    '/bin/node',
    ['spotify-peer', '--trace-gc', 'peer.js', 'start', 'My Music'],
    { HOME: '/home', ...ALLOCATOR_SETTINGS },
  ]);
});

t.test('it is not run again if that would gain nothing, lose its parent or its join code, or never end', async (t) => {
  const cases = [
    { platform: 'darwin' },
    { env: { MALLOC_ARENA_MAX: '2' } },
    { channel: {} },
    { argv: ['/bin/node', 'peer.js', 'status'] },
    { argv: ['/bin/node', 'peer.js', 'start', '--network-key', '/proc/self/fd/11'] },
    { argv: ['/bin/node', 'peer.js', 'start', '--network-key=/dev/fd/3'] },
    { argv0: 'spotify-peer' },
    { execPath: '/opt/glibc/lib/ld-linux-x86-64.so.2' },
    { execPath: '/opt/glibc/lib/ld-2.28.so' },
  ];
  for (const changes of cases) t.equal(restartOf(changes), undefined, JSON.stringify(changes));
});

t.test('the command goes on if it cannot be run again', async (t) => {
  const execve = (): never => {
    throw new Error('ENOEXEC');
  };
  t.doesNotThrow(() => restartOf({ execve }));
});
