// Commands that find and play music.
import { type Command, Option } from 'commander';
import { allOptions, examples, filePath, PROFILE } from './shared.ts';

export function declareFindAndPlay(program: Command): void {
  const all = allOptions(program);
  program.commandsGroup('Find and play:');

  program
    .command('search')
    .description('find songs, and on how many machines each is (ON); without words, list all of them')
    .argument('[words...]')
    .option('--limit <n>', 'most songs to show')
    .option('--json', 'one JSON array')
    .addHelpText('after', examples('search paper lanterns'))
    .action(async (words, options) => (await import('../commands/search.ts')).search(words, all(options)));

  const order = new Option('--order <how>', 'order of the list (default: artist)').choices([
    'name',
    'artist',
    'newest',
    'year',
    'played',
    'random',
  ]);
  const seed = new Option('--seed <n>', 'number for a random order; the same number gives the same order').implies({
    order: 'random',
  });
  program
    .command('albums')
    .description('list albums, by words of their name or artist; a single one is shown with its songs')
    .argument('[words...]')
    .addOption(order)
    .addOption(seed)
    .option('--artist <words...>', 'only albums of this artist')
    .option('--genre <words...>', 'only albums with songs of this genre')
    .option('--limit <n>', 'most albums to show')
    .option('--json', 'one JSON array')
    .addHelpText('after', examples('albums --genre jazz --order year'))
    .action(async (words, options) => (await import('../commands/albums.ts')).albums(words, all(options)));

  program
    .command('artists')
    .description('list artists, by words of their name')
    .argument('[words...]')
    .option('--limit <n>', 'most artists to show')
    .option('--json', 'one JSON array')
    .addHelpText('after', examples('artists'))
    .action(async (words, options) => (await import('../commands/albums.ts')).artists(words, all(options)));

  program
    .command('genres')
    .description('list genres, by words of their name')
    .argument('[words...]')
    .option('--limit <n>', 'most genres to show')
    .option('--json', 'one JSON array')
    .addHelpText('after', examples('genres'))
    .action(async (words, options) => (await import('../commands/albums.ts')).genres(words, all(options)));

  program
    .command('play')
    .description('play a song, an album or an artist')
    .argument('[words-or-id...]')
    .option('--album <words...>', 'play the album of this name')
    .option('--artist <words...>', 'play all songs of this artist; with --album, only that album')
    .option('--output <file>', 'save the original file instead of playing it; - is stdout', filePath)
    .option('--file <id>', 'id of one file, where a song has several')
    .option('--player <name>', 'mpv, ffplay or mpg123')
    .option('--shuffle', 'play all songs that the words find, in random order')
    .option('--on <device...>', 'play on a device of the house; without words, take your music there')
    .option('--profile <name>', PROFILE)
    .addHelpText(
      'after',
      examples('play first bus home', 'play --album paper lanterns', 'play first bus home --on kitchen'),
    )
    .action(async (words, options, command: Command) => {
      const isEmpty = words.length === 0 && !options.album && !options.artist && !options.on;
      if (isEmpty) command.error("error: missing required argument 'words-or-id'");
      await (await import('../commands/play.ts')).play(words, all(options));
    });

  program
    .command('radio')
    .description('play songs that fit a song, an album or an artist, without an end')
    .argument('[words-or-id...]')
    .option('--album <words...>', 'begin with this album')
    .option('--artist <words...>', 'begin with this artist')
    .option('--genre <words...>', 'begin with this genre')
    .option('--playlist <name...>', 'begin with this playlist')
    .option('--to <words...>', 'list songs that lead from the first song to this one')
    .option('--limit <n>', 'list so many songs instead of playing')
    .option('--json', 'list them as one JSON array, each with the reason')
    .option('--player <name>', 'mpv, ffplay or mpg123')
    .option('--profile <name>', PROFILE)
    .addHelpText('after', examples('radio first bus home', 'radio --artist marisol quay --limit 10'))
    .action(async (words, options) => (await import('../commands/radio.ts')).radio(words, all(options)));
}
