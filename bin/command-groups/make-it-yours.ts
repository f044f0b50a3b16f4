// Commands for stars, ratings, hidden songs and corrected tags.
import type { Command } from 'commander';
import { allOptions, examples, filePath, PROFILE } from './shared.ts';

export function declareMakeItYours(program: Command): void {
  const all = allOptions(program);
  program.commandsGroup('Make it yours:');

  program
    .command('star')
    .description('star a song')
    .argument('<words-or-id...>')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON document')
    .addHelpText('after', examples('star first bus home'))
    .action(async (words, options) => (await import('../commands/marks.ts')).star(words, all(options)));

  program
    .command('unstar')
    .description('remove the star from a song')
    .argument('<words-or-id...>')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON document')
    .addHelpText('after', examples('unstar first bus home'))
    .action(async (words, options) => (await import('../commands/marks.ts')).unstar(words, all(options)));

  program
    .command('stars')
    .description('list your starred songs, newest star first')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON array')
    .addHelpText('after', examples('stars'))
    .action(async (options) => (await import('../commands/marks.ts')).stars(all(options)));

  program
    .command('rate')
    .description('rate a song from 1 to 5; 0 takes the rating back. Without words, list your ratings')
    .argument('[rating]', '1 to 5, or 0')
    .argument('[song...]', 'words or id')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON document')
    .addHelpText('after', examples('rate 4 first bus home'))
    .action(async (rating, words, options) => (await import('../commands/marks.ts')).rate(rating, words, all(options)));

  program
    .command('hide')
    .description('never play a song or an artist for you; without words, list what you hide')
    .argument('[words-or-id...]')
    .option('--artist', 'the words name an artist')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON document')
    .addHelpText('after', examples('hide first bus home', 'hide --artist paper lanterns'))
    .action(async (words, options) => (await import('../commands/hide.ts')).hide(words, all(options)));

  program
    .command('unhide')
    .description('play a hidden song or artist again')
    .argument('<words-or-id...>')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON document')
    .addHelpText('after', examples('unhide first bus home'))
    .action(async (words, options) => (await import('../commands/hide.ts')).unhide(words, all(options)));

  program
    .command('correct')
    .description('correct tags and covers for everybody, without changing a file; without words, list the corrections')
    .argument('[words-or-id...]', 'words of a song, or ids of songs and albums')
    .option('--title <words...>', 'title of one song')
    .option('--artist <words...>', 'artist of the songs')
    .option('--album <words...>', 'album of the songs')
    .option('--track <n>', 'number on the album')
    .option('--year <n>', 'year of the recording')
    .option('--cover <file>', 'picture file', filePath)
    .option('--undo', 'take back your corrections')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON document')
    .addHelpText('after', examples('correct frist bus --title First Bus Home --year 2019', 'correct first bus --undo'))
    .action(async (words, options) => (await import('../commands/correct.ts')).correct(words, all(options)));
}
