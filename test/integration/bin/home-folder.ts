// `start` and `folders add` ask before they share the whole home folder.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { inTerminal, terminalMissing } from '../../fixtures/clients/terminal.ts';
import { computer } from '../../fixtures/computer.ts';
import { GROUP, home, networkOf } from '../../fixtures/whole-peer.ts';

const REFUSED = /every audio file in your home folder.*nothing was changed/s;

t.test('nothing is shared after a no', { skip: terminalMissing }, async (t) => {
  const { data, music } = await home(t);
  const before = process.env['HOME'];
  process.env['HOME'] = music;
  t.teardown(() => void (process.env['HOME'] = before));

  const start = `start '~' --network ${networkOf(t)} --group ${GROUP.host}:${GROUP.port} --http 127.0.0.1:0`;
  t.match(await inTerminal(t, data, start, 'n'), REFUSED);
  t.notOk(existsSync(join(data, 'settings.json')));

  const attic = await computer(t, 'attic');
  t.match(await inTerminal(t, attic.data, `folders add '${music}'`, 'n'), REFUSED);
  t.strictSame(attic.peer.core.folders.paths, [attic.music]);
  t.match(await inTerminal(t, attic.data, `folders add '${music}'`, 'y'), /Added/);
});
