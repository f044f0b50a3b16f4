// Generates docs/reference/commands.md from --help and checks that the committed page matches.
import { readFileSync, writeFileSync } from 'node:fs';
import type { Command } from 'commander';
import t from 'tap';
import { allCommands, createCommandLine, pathOf } from '../../../bin/command-line.ts';
import { FAILED, NO_PEER, NOT_FOUND, USAGE } from '../../../bin/exit.ts';
import { program } from '../../../bin/program.ts';

const PAGE = new URL('../../../../docs/reference/commands.md', import.meta.url);
const WIDTH = 100;

const INTRODUCTION = `# Command reference

<!-- Generated from --help. To update this page, run: npm run docs:commands -->

This page shows the \`--help\` output of every command. If you run spotify-peer from a clone of the repository, type
\`npx spotify-peer\` instead of \`spotify-peer\`. The global options \`--data\` and \`--debug\` work with every command.

## Exit codes

| Code | Meaning |
|---|---|
| 0 | Success |
| ${FAILED} | The command failed |
| ${USAGE} | Incorrect usage, such as an unknown option or an invalid value |
| ${NO_PEER} | spotify-peer is not running or can't be reached |
| ${NOT_FOUND} | The song, playlist, device or other item was not found |

\`doctor\` uses codes from 10 upwards for the [problems it finds](doctor.md). Errors are printed to stderr as a single line.

## Environment variables

| Variable | Effect |
|---|---|
| \`SPOTIFY_PEER_DATA\` | Sets the data folder, unless you pass \`--data\` |
| \`SPOTIFY_PEER_NETWORK_KEY\` | Gives \`start\` the join code or passphrase of a private network, unless you pass \`--network-key\` |
| \`NO_COLOR\` | Turns off colours when set to any non-empty value |
| \`TERM\` | \`dumb\` turns off colours, the live progress bar and the full-screen view of \`monitor\` |
`;

/** The help of a command at a fixed width, as a global installation prints it. */
function helpOf(command: Command): string {
  let help = '';
  command.configureHelp({ showGlobalOptions: false, helpWidth: WIDTH });
  command.configureOutput({ writeOut: (text) => (help += text), getOutHasColors: () => false });
  command.outputHelp();
  return help.replaceAll(`\n  ${program} `, '\n  spotify-peer ').trimEnd();
}

function sectionOf(command: Command): string {
  const level = command.parent?.parent ? '###' : '##';
  return `${level} ${pathOf(command).trim() || 'Overview'}\n\n\`\`\`text\n${helpOf(command)}\n\`\`\`\n`;
}

const commands = allCommands(createCommandLine());

t.test('the command reference matches --help (npm run docs:commands updates it)', async (t) => {
  const current = [INTRODUCTION, ...commands.map(sectionOf)].join('\n');
  if (process.env['UPDATE'] === '1' || process.argv.includes('--update')) writeFileSync(PAGE, current);
  t.equal(readFileSync(PAGE, 'utf8').replaceAll('\r\n', '\n'), current);
});

t.test('every command, argument and option has a capitalised description without a full stop', async (t) => {
  const badlyDescribed = commands.flatMap((command) =>
    [
      command.description(),
      ...[...command.registeredArguments, ...command.options].map(({ description }) => description),
    ]
      .filter((description) => !/^[A-Z].*[^.]$/.test(description))
      .map((description) => `${pathOf(command)}'${description}'`),
  );
  t.same(badlyDescribed, []);
});
