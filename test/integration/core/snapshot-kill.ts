// A peer that is killed while it writes the catalog's snapshot loses nothing.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, watch } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { foreignLogs, writeForeignLogs } from '../../../bench/foreign-songs.ts';
import { contentId, type NetworkId } from '../../../lib/ids.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { startProgram } from '../../fixtures/released.ts';
import { home, networkOf } from '../../fixtures/whole-peer.ts';
import { LOOPBACK_NAME } from '../../fixtures/loopback.ts';
import { PATIENCE_MS } from '../../lab/patience.ts';

const SONGS = 6_000;

t.test('a kill in the middle of writing the snapshot loses no song, and a clean stop leaves one', async (t) => {
  const { data, music } = await home(t);
  const network = networkOf(t);
  const rows = Array.from(
    { length: SONGS },
    (_, i) => [`Song ${i}`, `Band ${i % 90}`, `Album ${i % 540}`, '', 1 + Math.floor(i / 540), 1] as const,
  );
  await writeForeignLogs(data, { network, id: contentId<NetworkId>(network), logs: foreignLogs(rows, 1) });
  const args = [music, '--data', data, '--network', network];
  const snapshot = join(data, 'catalog.snapshot');

  const child = spawn(process.execPath, [
    PROGRAM,
    'start',
    ...args,
    '--interface',
    LOOPBACK_NAME,
    '--port',
    '0',
    '--http',
    '127.0.0.1:0',
  ]);
  t.teardown(() => void child.kill('SIGKILL'));
  let printed = '';
  child.stdout.on('data', (text) => (printed += text));
  const watcher = watch(data, (_, name) => name === 'catalog.snapshot.draft' && child.kill('SIGKILL'));
  await once(child, 'close', { signal: AbortSignal.timeout(PATIENCE_MS) }).finally(() => watcher.close());
  t.match(printed, /indexing the library, \d+%/, 'the rebuild showed its progress');
  t.comment(existsSync(snapshot) ? 'the kill came just after the write' : 'the kill interrupted the write');

  for (const start of ['after the kill', 'from the snapshot']) {
    const { http, stop } = await startProgram(t, PROGRAM, args);
    const totalOf = async (words: string) =>
      ((await (await fetch(`${http}/api/search?q=${words}`)).json()) as any).total;
    t.same([await totalOf(''), await totalOf('song 5999')], [SONGS, 1], start);
    await stop();
    t.same([existsSync(snapshot), existsSync(`${snapshot}.draft`)], [true, false]);
  }
});
