// The main help, and the suggestions for a mistyped command.
import t from 'tap';
import { createCommandLine } from '../../../bin/command-line.ts';

function errorFor(...args: string[]): string {
  const program = createCommandLine();
  let error = '';
  program.configureOutput({ writeErr: (text) => (error += text) });
  t.throws(() => program.parse(args, { from: 'user' }));
  return error;
}

t.test('the main help fits 80×24 with a row left for the prompt, and names every command once', async (t) => {
  const program = createCommandLine();
  let help = '';
  program.configureOutput({ getOutHelpWidth: () => 80, writeOut: (text) => (help += text) });
  program.outputHelp();
  const rows = help.trimEnd().split('\n');
  t.ok(rows.length <= 23, `${rows.length} rows`);
  t.notMatch(help, /^.{81}/m);

  const [everyday = '', others = ''] = help.split('More commands:');
  const described = everyday.match(/(?<=^ {2})[\w-]+/gm) ?? [];
  const named = others.replace(/^ {2}\S.*:|^\S.*/gm, '').match(/\S+/g) ?? [];
  t.strictSame([...described, ...named].sort(), program.commands.map((command) => command.name()).sort());
});

t.test('a command is suggested for one wrong, missing, extra or swapped letter', async (t) => {
  const meant = { serach: 'search', strat: 'start', statu: 'status', plaay: 'play', retore: 'retire or restore' };
  for (const [typed, names] of Object.entries(meant))
    t.equal(errorFor(typed), `spotify-peer: unknown command '${typed}'; did you mean ${names}?\n`);
});

t.test('other words get no suggestion', async (t) => {
  for (const word of ['scan', 'update', 'list', 'volume', 'ünknown', 'x'.repeat(100)])
    t.match(errorFor(word), /^spotify-peer: unknown command '.+'; see: .* --help\n$/, word);
});
