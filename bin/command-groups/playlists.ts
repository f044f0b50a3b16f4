// The command `playlist` and those below it.
import { Argument, type Command } from 'commander';
import { actionWithDevice } from './device-option.ts';
import { type AllOptions, allOptions, collect, examples, filePath, PLAY_ON, PROFILE, TAKE_OVER } from './shared.ts';

const commands = () => import('../commands/playlist.ts');
const fileCommands = () => import('../commands/playlist-files.ts');

export function declarePlaylists(program: Command): void {
  program.commandsGroup('Your library:');

  const playlist = program
    .command('playlist')
    .description('Manage and play playlists')
    .addHelpText(
      'after',
      examples('playlist create Road trip', 'playlist add Road trip please hold', 'playlist show Road trip'),
    );

  const all = allOptions(program);
  declareBrowsingAndPlaying(playlist, all);
  declareCreate(playlist, all);
  declarePlaylistFiles(playlist, all);
  declareSongEdits(playlist, all);
  declareDetailEdits(playlist, all);
  declareDeleteAndRestore(playlist, all);
}

function declareBrowsingAndPlaying(playlist: Command, all: AllOptions): void {
  playlist
    .command('list', { isDefault: true })
    .description('List your playlists')
    .option('--all', "Include everyone's playlists")
    .option('--deleted', "List everyone's playlists that were deleted in the last 30 days")
    .option('--profile <name>', PROFILE)
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('playlist list --all'))
    .action(async (options) => (await commands()).list(all(options)));

  playlist
    .command('show')
    .description('Show the songs in a playlist')
    .argument('<name-or-id...>', 'Playlist name or ID')
    .option('--profile <name>', PROFILE)
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('playlist show Road trip'))
    .action(async (playlist, options) => (await commands()).show(playlist, all(options)));

  const play = playlist
    .command('play')
    .description('Play a playlist')
    .argument('<name-or-id...>', 'Playlist name or ID')
    .option('--shuffle', 'Shuffle the songs')
    .option('--player <name>', 'Audio player to use: mpv, ffplay or mpg123')
    .option('--on <device...>', PLAY_ON)
    .option('--yes', TAKE_OVER)
    .option('--profile <name>', PROFILE)
    .addHelpText('after', examples('playlist play Road trip', 'playlist play Road trip --shuffle --on kitchen'));
  actionWithDevice(play, async (name, options) => (await commands()).play(name, all(options)));
}

function declareCreate(playlist: Command, all: AllOptions): void {
  playlist
    .command('create')
    .description('Create a playlist, or a smart playlist with --rule')
    .argument('<name...>', 'Playlist name')
    .option(
      '--rule <words>',
      "Include songs that match a rule, such as 'genre is jazz', 'starred' or 'not heard for 60 days' (repeatable)",
      collect,
    )
    .option('--private', 'Hide the playlist from other people (requires a private house)')
    .option('--any', 'Match any rule instead of all rules')
    .option('--order <words>', "Sort order, such as 'most played', 'random' or 'year'")
    .option('--limit <n>', 'Maximum number of songs in the smart playlist')
    .option('--profile <name>', PROFILE)
    .option('--json', 'Output as JSON')
    .addHelpText(
      'after',
      examples(
        'playlist create Road trip',
        "playlist create Old favourites --rule starred --rule 'not heard for 60 days'",
      ),
    )
    .action(async (words, options) => (await commands()).create(words, all(options)));
}

function declarePlaylistFiles(playlist: Command, all: AllOptions): void {
  playlist
    .command('import')
    .description('Import M3U, PLS, XSPF, WPL, ZPL or NSP playlists, or the songs in a folder')
    .argument('[file...]', 'Playlist files or folders (omit to list suggestions)', (file, files?: string[]) =>
      collect(filePath(file), files),
    )
    .option('--name <name...>', 'Playlist name (default: taken from the file or folder)')
    .option('--follow', 'Keep the playlist the same as its file or folder, which must be in a music folder')
    .option('--profile <name>', PROFILE)
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('playlist import ~/Music/road.m3u', 'playlist import ~/Music/Wedding --follow'))
    .action(async (files, options) => (await fileCommands()).importFiles(files, all(options)));

  playlist
    .command('detach')
    .description('Stop a playlist from following its file or folder, and keep its songs')
    .argument('<name-or-id...>', 'Playlist name or ID')
    .option('--profile <name>', PROFILE)
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('playlist detach Road trip'))
    .action(async (playlist, options) => (await fileCommands()).detach(playlist, all(options)));

  playlist
    .command('export')
    .description('Export a playlist as M3U8 for other players, or its songs as a ZIP')
    .argument('<name-or-id...>', 'Playlist name or ID')
    .option(
      '--output <file>',
      "File to write (default: stdout). Use the .zip extension for the songs' files, or .nsp for a smart playlist's rules",
      filePath,
    )
    .option('--profile <name>', PROFILE)
    .addHelpText(
      'after',
      examples('playlist export Road trip --output road.m3u8', 'playlist export Road trip --output road.zip'),
    )
    .action(async (playlist, options) => (await fileCommands()).exportFile(playlist, all(options)));
}

function declareSongEdits(playlist: Command, all: AllOptions): void {
  playlist
    .command('add')
    .description('Add songs to the end of a playlist')
    .argument('<name-or-id>', 'Playlist name or ID')
    .argument('[words-or-ids...]', 'Search terms, or song and album IDs')
    .option('--album <words...>', 'Add an album')
    .option('--artist <words...>', 'Add all songs by an artist, or narrow down --album')
    .option('--all', 'Add all matching songs')
    .option('--profile <name>', PROFILE)
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('playlist add Road trip please hold', 'playlist add Road trip --album salt roads'))
    .action(async (playlist, words, options) => (await commands()).add([playlist, ...words], all(options)));

  playlist
    .command('remove')
    .description('Remove songs from a playlist')
    .argument('<name-or-id>', 'Playlist name or ID')
    .argument('<number...>', 'Positions of the songs, as shown by playlist show')
    .option('--profile <name>', PROFILE)
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples("playlist remove 'Road trip' 3 5"))
    .action(async (playlist, numbers, options) => (await commands()).remove(playlist, numbers, all(options)));

  playlist
    .command('move')
    .description('Move a song within a playlist')
    .argument('<name-or-id>', 'Playlist name or ID')
    .argument('<from>', 'Current position of the song')
    .argument('<to>', 'New position')
    .option('--profile <name>', PROFILE)
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples("playlist move 'Road trip' 7 1"))
    .action(async (playlist, from, to, options) => (await commands()).move(playlist, from, to, all(options)));
}

function declareDetailEdits(playlist: Command, all: AllOptions): void {
  playlist
    .command('rename')
    .description('Rename a playlist')
    .argument('<name-or-id>', 'Playlist name or ID')
    .argument('<new-name...>', 'New name')
    .option('--profile <name>', PROFILE)
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples("playlist rename 'Road trip' Autumn drive"))
    .action(async (playlist, words, options) => (await commands()).rename(playlist, words, all(options)));

  playlist
    .command('visibility')
    .description('Choose who can see and edit one of your playlists (requires a private house)')
    .argument('<name-or-id>', 'Playlist name or ID')
    .addArgument(
      new Argument('<visibility>', 'Only you see it, only you edit it, or everyone but guests edits it').choices([
        'private',
        'visible',
        'collaborative',
      ]),
    )
    .option('--profile <name>', PROFILE)
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples("playlist visibility 'Road trip' private"))
    .action(async (playlist, wanted, options) => (await commands()).setVisibility(playlist, wanted, all(options)));

  playlist
    .command('describe')
    .description("Set a playlist's description")
    .argument('<name-or-id>', 'Playlist name or ID')
    .argument('[text...]', 'Description (omit to remove it)')
    .option('--profile <name>', PROFILE)
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples("playlist describe 'Road trip' For long drives"))
    .action(async (playlist, words, options) => (await commands()).describe(playlist, words, all(options)));
}

function declareDeleteAndRestore(playlist: Command, all: AllOptions): void {
  playlist
    .command('delete')
    .description('Delete a playlist for everyone, but keep its songs in the library')
    .argument('<name-or-id...>', 'Playlist name or ID')
    .option('--profile <name>', PROFILE)
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('playlist delete Road trip'))
    .action(async (playlist, options) => (await commands()).deletePlaylist(playlist, all(options)));

  playlist
    .command('restore')
    .description('Restore a playlist that was deleted in the last 30 days')
    .argument('<name-or-id...>', 'Playlist name or ID, as shown by playlist list --deleted')
    .option('--profile <name>', PROFILE)
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('playlist restore Road trip'))
    .action(async (name, options) =>
      (await import('../commands/recovery/deleted-playlists.ts')).restore(name, all(options)),
    );
}
