// Runs the command line and turns its outcome into an exit code.
import { CommanderError } from 'commander';
import { setCommand } from '../lib/system/command.ts';
import { codeOf } from '../lib/errors.ts';
import { createCommandLine } from './command-line.ts';
import { endIfBlocked } from './end-process.ts';
import { FAILED, fail, USAGE } from './exit.ts';
import { checkQuotes } from './options/windows-quotes.ts';
import { wrapOutput } from './output/wrap.ts';
import { plainProgram } from './program.ts';

// A reader such as `head` closes the pipe when it has seen enough.
process.stdout.on('error', (error) => process.exit(codeOf(error) === 'EPIPE' ? 0 : FAILED));

// Programs read JSON through terminals too, as with `docker exec -it`.
if (!process.argv.includes('--json')) for (const stream of [process.stdout, process.stderr]) wrapOutput(stream);

setCommand(plainProgram);
const program = createCommandLine();
/** Set after a failure. A process that goes on to other commands has to clear it. */
export let deadline: NodeJS.Timeout | undefined;

try {
  if (process.platform === 'win32') checkQuotes(process.argv);
  await program.parseAsync();
} catch (error) {
  if (error instanceof CommanderError) process.exitCode = error.exitCode === 0 ? 0 : USAGE;
  else fail(error, { debug: Boolean(program.opts()['debug']) });
}
if (process.exitCode) deadline = endIfBlocked();
