// When a command asks before it shares the home folder.
import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import t, { type Test } from 'tap';
import { confirmHomeFolder } from '../../../bin/confirm-home.ts';

function annsComputer(t: Test) {
  const root = t.testdir({ homes: { ann: { Music: {} }, bob: {} } });
  const home = join(root, 'homes', 'ann');
  const data = join(root, 'data');
  t.capture(process.stderr, 'write');
  return {
    root,
    home,
    data,
    save(start: object): void {
      mkdirSync(data, { recursive: true });
      writeFileSync(join(data, 'settings.json'), JSON.stringify({ start }));
    },
    /** Whether the command goes ahead. */
    async shares(folders: string[], { answer = 'n', isTTY = true, yes = false } = {}): Promise<boolean> {
      const stdin = t.intercept(process, 'stdin', { value: Object.assign(Readable.from([`${answer}\n`]), { isTTY }) });
      try {
        await confirmHomeFolder(folders, { data, home, yes });
        return true;
      } catch (error) {
        t.match(error, { code: 'CANCELLED' });
        return false;
      } finally {
        stdin.restore();
      }
    },
  };
}

t.test('the home folder needs a yes, whatever path leads to it, and so does a folder above it', async (t) => {
  const { root, home, data, shares } = annsComputer(t);
  symlinkSync(home, join(root, 'link'), 'junction');
  t.chdir(home);
  for (const folder of [home, '.', `${home}/Music/..`, join(root, 'link'), dirname(home), root])
    t.notOk(await shares([join(home, 'Music'), folder]), folder);
  t.notOk(existsSync(data), 'nothing is written');
  t.ok(await shares([home], { answer: 'y' }));
});

t.test('there is no question about other folders, in a script, or with --yes', async (t) => {
  const { root, home, shares } = annsComputer(t);
  t.ok(await shares([join(home, 'Music'), join(root, 'homes', 'bob'), join(root, 'unplugged')]));
  t.ok(await shares([home], { isTTY: false }));
  t.ok(await shares([home], { yes: true }));
});

t.test('a folder that is shared already is never asked about, but a wider one is', async (t) => {
  const { root, home, save, shares } = annsComputer(t);
  for (const start of [{ folders: [home] }, { addedFolders: [home] }, { folders: [dirname(home)] }]) {
    save(start);
    t.ok(await shares([home]));
    t.notOk(await shares([root]));
  }
  save({ folders: [join(home, 'Music')] });
  t.notOk(await shares([home]));
});
