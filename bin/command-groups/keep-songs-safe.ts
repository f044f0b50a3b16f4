// Commands that keep songs when machines go.
import type { Command } from 'commander';
import { allOptions, examples } from './shared.ts';

export function declareKeepSongsSafe(program: Command): void {
  const all = allOptions(program);
  program.commandsGroup('Copies and storage:');

  program
    .command('pin')
    .description('Keep a song on this computer, or list pinned songs')
    .argument('[words-or-id...]', 'Search terms or song ID (omit to list pinned songs)')
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('pin please hold'))
    .action(async (words, options) => (await import('../commands/pin.ts')).pin(words, all(options)));

  program
    .command('unpin')
    .description('Unpin a song from this computer')
    .argument('<words-or-id...>', 'Search terms or song ID')
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('unpin please hold'))
    .action(async (words, options) => (await import('../commands/pin.ts')).unpin(words, all(options)));

  program
    .command('safe')
    .description('Show how many computers have each song, or which songs only one computer has')
    .argument('[peer...]', 'Computer name or ID prefix, as shown by status')
    .option('--json', 'Output as JSON')
    .addHelpText(
      'after',
      '\nWhen you name a computer, the exit code is 1 if any songs are only on it, or if that is not known yet.',
    )
    .addHelpText('after', examples('safe old-laptop'))
    .action(async (peer, options) => (await import('../commands/safe.ts')).safe(peer, all(options)));

  program
    .command('leave')
    .description("Copy this computer's songs to the others before you retire it")
    .option('--cancel', 'Cancel leaving and keep this computer in the network')
    .option('--json', 'Output the final result as JSON')
    .addHelpText('after', examples('leave'))
    .action(async (options) => (await import('../commands/leave.ts')).leave(all(options)));

  program
    .command('forget')
    .description("Remove a retired computer's songs from the library, but keep its playlists")
    .argument('<peer...>', 'Computer name or ID prefix, as shown by status')
    .addHelpText('after', examples('forget old-laptop'))
    .action(async (peer) => (await import('../commands/forget.ts')).forget(peer, all({})));
}
