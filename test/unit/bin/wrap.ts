// Tests how text and help fit a narrow terminal.
import t from 'tap';
import { allCommands, createCommandLine } from '../../../bin/command-line.ts';
import { commandFor } from '../../../bin/output/advice.ts';
import { pathOf } from '../../../bin/wrong-usage.ts';
import { keepWhole, wrap, wrapOutput } from '../../../bin/output/wrap.ts';

t.test('text wraps at spaces, and lines up after its label or bullet', async (t) => {
  t.equal(wrap('one two three four\n\nfive\n', 13), 'one two three\nfour\n\nfive\n');
  t.equal(wrap('music  one two three', 15), 'music  one two\n       three');
  t.equal(wrap('  ! one two three', 15), '  ! one two\n    three');
  t.equal(wrap('\x1b[2m雨の街\x1b[22m one two', 10), '\x1b[2m雨の街\x1b[22m one\ntwo');
  t.equal(wrap('spotify-peer: spotify-peer is not running', 30), 'spotify-peer: spotify-peer is\nnot running');
});

t.test('links and commands are never broken', async (t) => {
  for (const whole of [
    'http://127.0.0.1:7700/login?token=secret',
    commandFor('house close'),
    commandFor("playlist add 'Mr. Blue (live)' 'Anna'\\''s $& mix; part 2'"),
    keepWhole('sudo ufw allow 7700'),
    keepWhole('sudo ufw allow 7700 && sudo ufw allow 17784'),
  ]) {
    t.equal(wrap(`you can do that with: ${whole}`, 24), `you can do that with:\n${whole}`);
    t.equal(wrap(`    ${whole}`, 24), `    ${whole}`);
    t.match(wrap(`  \x1b[2mnext     \x1b[22m${whole}`, 24), whole, 'after a coloured label');
  }
  keepWhole('spotify-peer network trust');
  keepWhole('spotify-peer status');
  t.equal(wrap("Run 'spotify-peer network trust'. Then wait.", 20), "Run\n'spotify-peer network trust'.\nThen wait.");
  t.equal(wrap('see: spotify-peer status; then try again', 25), 'see: spotify-peer status;\nthen try again');
});

t.test('pipes, data, prompts and live displays are left alone', async (t) => {
  const written = (chunk: string | Buffer, columns?: number): string => {
    let text = '';
    const stream = { columns, write: (part: string) => Boolean((text += part)) } as NodeJS.WriteStream;
    wrapOutput(stream);
    stream.write(chunk);
    return text;
  };
  t.equal(written('one two\n', 5), 'one\ntwo\n');
  t.equal(written('one two\n'), 'one two\n');
  for (const chunk of [Buffer.from('one two\n'), 'one two? ', '\r\x1b[Kone two\n'])
    t.equal(written(chunk, 5), String(chunk));
});

t.test('all help fits 80 columns', async (t) => {
  const root = createCommandLine();
  for (const command of allCommands(root)) {
    command.configureOutput({ getOutHelpWidth: () => 80 });
    t.notMatch(command.helpInformation(), /^(?!Usage).{81}/m, `${pathOf(command)}--help`);
  }
});
