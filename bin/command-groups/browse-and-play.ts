// Commands that find and play music.
import { type Command, Option } from 'commander';
import { actionWithDevice } from './device-option.ts';
import { allOptions, examples, filePath, PLAY_ON, PROFILE, TAKE_OVER } from './shared.ts';

export function declareBrowseAndPlay(program: Command): void {
  program.commandsGroup('Listening:');

  declareBrowsing(program);
  declarePlaying(program);
}

function declareBrowsing(program: Command): void {
  const all = allOptions(program);

  program
    .command('search')
    .description('Search for songs, or list them all')
    .argument('[words...]', 'Search terms (default: all songs)')
    .option('--limit <n>', 'Maximum number of songs to show')
    .option('--files', "Show where each song's files are")
    .option('--json', 'Output as JSON')
    .addHelpText('after', '\nThe COPIES column shows how many online computers have each song.')
    .addHelpText('after', examples('search paper lanterns'))
    .action(async (words, options) => (await import('../commands/search.ts')).search(words, all(options)));

  const order = new Option('--order <how>', 'Sort order (default: artist)').choices([
    'name',
    'artist',
    'newest',
    'year',
    'played',
    'random',
  ]);
  const seed = new Option('--seed <n>', 'Sort randomly, in an order that is repeatable with the same seed').implies({
    order: 'random',
  });
  program
    .command('albums')
    .description('List albums, or show the songs on one album')
    .argument('[words...]', 'Album or artist name to search for')
    .addOption(order)
    .addOption(seed)
    .option('--artist <words...>', 'Filter by artist')
    .option('--genre <words...>', 'Filter by genre')
    .option('--computer <name>', 'Only music whose originals are on that computer')
    .option('--limit <n>', 'Maximum number of albums to show')
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('albums --genre folk --order year'))
    .action(async (words, options) => (await import('../commands/albums.ts')).albums(words, all(options)));

  program
    .command('artists')
    .description('List artists')
    .argument('[words...]', 'Artist name to search for')
    .option('--computer <name>', 'Only music whose originals are on that computer')
    .option('--limit <n>', 'Maximum number of artists to show')
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('artists', 'artists --computer laptop'))
    .action(async (words, options) => (await import('../commands/albums.ts')).artists(words, all(options)));

  program
    .command('genres')
    .description('List genres')
    .argument('[words...]', 'Genre name to search for')
    .option('--limit <n>', 'Maximum number of genres to show')
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('genres'))
    .action(async (words, options) => (await import('../commands/albums.ts')).genres(words, all(options)));
}

function declarePlaying(program: Command): void {
  const all = allOptions(program);

  const play = program
    .command('play')
    .summary("Play music ('devices' shows what is playing)")
    .description('Play a song, album, artist or playlist')
    .argument('[words-or-id...]', 'Search terms, or song and album IDs')
    .option('--album <words...>', 'Play an album')
    .option('--artist <words...>', 'Play all songs by an artist, or narrow down --album')
    .option('--playlist <name...>', 'Play a playlist')
    .option('--liked', 'Play your Liked Songs')
    .option('--output <file>', 'Save the original file instead of playing it (use "-" for stdout)', filePath)
    .option('--file <id>', 'ID of the file to use, if the song has more than one')
    .option('--player <name>', 'Audio player to use: mpv, ffplay or mpg123')
    .option('--shuffle', 'Shuffle all matching songs, or the whole library if no song is given')
    .option('--next', 'Play after the current song, on the device that you are using or that --on names')
    .option('--queue', 'Add to your queue on that device instead of playing now')
    .option('--last', 'Play after the album or playlist that is playing on that device')
    .option('--on <device...>', 'Play on another device, or move your current playback there if no song is given')
    .option('--yes', TAKE_OVER)
    .option('--profile <name>', PROFILE)
    .addHelpText(
      'after',
      examples('play please hold', 'play --album salt roads', 'play --shuffle --on kitchen', 'play please hold --next'),
    );
  actionWithDevice(play, async (words, options) => {
    const isEmpty =
      words.length === 0 && !['album', 'artist', 'playlist', 'liked', 'shuffle', 'on'].some((name) => options[name]);
    if (isEmpty) play.error('error: name a song');
    await (await import('../commands/playback/play.ts')).play(words, all(options));
  });

  const radio = program
    .command('radio')
    .description('Play an endless mix of similar songs')
    .argument('[words-or-id...]', 'Search terms or ID of the song to base the mix on')
    .option('--album <words...>', 'Base the mix on an album')
    .option('--artist <words...>', 'Base the mix on an artist')
    .option('--genre <words...>', 'Base the mix on a genre')
    .option('--playlist <name...>', 'Base the mix on a playlist')
    .option('--to <words...>', 'List songs that lead gradually from the first song to this one')
    .option('--limit <n>', 'List this many songs instead of playing them')
    .option('--json', 'Output songs and the reason for each as JSON instead of playing them')
    .option('--player <name>', 'Audio player to use: mpv, ffplay or mpg123')
    .option('--on <device...>', PLAY_ON)
    .option('--yes', TAKE_OVER)
    .option('--profile <name>', PROFILE)
    .addHelpText(
      'after',
      examples('radio please hold', 'radio --genre folk --on kitchen', 'radio --artist marisol quay --limit 10'),
    );
  actionWithDevice(radio, async (words, options) =>
    (await import('../commands/playback/radio.ts')).radio(words, all(options)),
  );
}
