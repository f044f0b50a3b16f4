// Checks that the commands and labels in the README and the user guide exist in the product.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { allCommands, createCommandLine } from '../../../bin/command-line.ts';

const ROOT = join(import.meta.dirname, '../../../..');
const read = (path: string) => readFileSync(join(ROOT, path), 'utf8');
const filesIn = (folder: string) =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name));

const guide = filesIn('docs/guide').map(read).join('\n');

t.test('the command line accepts every command in the README and the guide', async (t) => {
  const lines = [...`${read('README.md')}\n${guide}`.matchAll(/(?<=`|^ {4,}|\$ )spotify-peer ([^`#\r\n]+)/gm)];
  t.ok(lines.length > 30);
  for (const [, line = ''] of lines) {
    const program = createCommandLine();
    for (const command of allCommands(program)) {
      if (command.commands.length === 0) command.action(() => {});
    }
    const args = [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
    await t.resolves(program.parseAsync(args, { from: 'user' }), line);
  }
});

t.test('every label that the guide tells people to select is in the web app', async (t) => {
  const web = filesIn('web').filter((path) => /\.tsx?$/.test(path));
  const source = web.map(read).join('\n');
  const labels = [...guide.matchAll(/\b(?:[Ss]elect|[Cc]hoose|[Uu]nder|[Oo]pen|Go to)\s+\*\*([A-Z][^*]*)\*\*/g)];
  t.ok(labels.length > 15);
  const missing = labels
    .flatMap(([, path = '']) => path.replace(/\s+/g, ' ').split(' > '))
    .filter((label) => !source.includes(`'${label}'`));
  t.same(missing, []);
});
