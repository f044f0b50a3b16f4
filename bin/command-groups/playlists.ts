// The command `playlist` and those below it.
import type { Command } from 'commander';
import { allOptions, collect, examples, filePath, PROFILE } from './shared.ts';

const commands = () => import('../commands/playlist.ts');
const fileCommands = () => import('../commands/playlist-files.ts');

export function declarePlaylists(program: Command): void {
  const all = allOptions(program);
  program.commandsGroup('Make it yours:');

  const playlist = program
    .command('playlist')
    .description('show and edit playlists, which all machines share')
    .addHelpText(
      'after',
      examples('playlist create Road trip', 'playlist add Road trip first bus home', 'playlist show Road trip'),
    );
  playlist
    .command('list', { isDefault: true })
    .description('list your playlists')
    .option('--all', 'playlists of everybody')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON array')
    .addHelpText('after', examples('playlist list --all'))
    .action(async (options) => (await commands()).list(all(options)));
  playlist
    .command('show')
    .description('show the songs of a playlist')
    .argument('<name-or-id...>')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON document')
    .addHelpText('after', examples('playlist show Road trip'))
    .action(async (playlist, options) => (await commands()).show(playlist, all(options)));
  playlist
    .command('play')
    .description('play the songs of a playlist in their order')
    .argument('<name-or-id...>')
    .option('--shuffle', 'in random order')
    .option('--player <name>', 'mpv, ffplay or mpg123')
    .option('--profile <name>', PROFILE)
    .addHelpText('after', examples('playlist play Road trip'))
    .action(async (playlist, options) => (await commands()).play(playlist, all(options)));
  playlist
    .command('create')
    .description('make a playlist; with rules it fills itself')
    .argument('<name...>')
    .option(
      '--rule <words>',
      "songs that fit, as 'genre is jazz', 'starred' or 'not heard for 60 days' (repeatable)",
      collect,
    )
    .option('--any', 'one fitting rule is enough')
    .option('--order <words>', "order of the songs, as 'most played', 'random' or 'year'")
    .option('--limit <n>', 'most songs in the playlist')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON document')
    .addHelpText(
      'after',
      examples('playlist create Road trip', "playlist create Old loves --rule starred --rule 'not heard for 60 days'"),
    )
    .action(async (words, options) => (await commands()).create(words, all(options)));
  playlist
    .command('import')
    .description('import M3U, PLS, XSPF and NSP files; without a file, list those in your music folders')
    .argument('[file...]', '', (file, files?: string[]) => collect(filePath(file), files))
    .option('--name <name...>', 'name of the playlist (default: as in the file)')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON array')
    .addHelpText('after', examples('playlist import ~/Music/road.m3u'))
    .action(async (files, options) => (await fileCommands()).importFiles(files, all(options)));
  playlist
    .command('export')
    .description('export a playlist as M3U8, which most players read')
    .argument('<name-or-id...>')
    .option('--output <file>', 'file to write (default: stdout); FILE.nsp gets the rules of a smart playlist', filePath)
    .option('--profile <name>', PROFILE)
    .addHelpText('after', examples('playlist export Road trip --output road.m3u8'))
    .action(async (playlist, options) => (await fileCommands()).exportFile(playlist, all(options)));
  playlist
    .command('add')
    .description('add songs to the end of a playlist')
    .argument('<name-or-id>')
    .argument('[words-or-ids...]')
    .option('--album <words...>', 'add the album of this name')
    .option('--artist <words...>', 'add all songs of this artist; with --album, only that album')
    .option('--all', 'add all songs that the words find')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON document')
    .addHelpText(
      'after',
      examples('playlist add Road trip first bus home', 'playlist add Road trip --album paper lanterns'),
    )
    .action(async (playlist, words, options) => (await commands()).add([playlist, ...words], all(options)));
  playlist
    .command('remove')
    .description('remove songs from a playlist, by their numbers')
    .argument('<name-or-id>')
    .argument('<number...>')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON document')
    .addHelpText('after', examples("playlist remove 'Road trip' 3 5"))
    .action(async (playlist, numbers, options) => (await commands()).remove(playlist, numbers, all(options)));
  playlist
    .command('move')
    .description('move a song within a playlist')
    .argument('<name-or-id>')
    .argument('<from>', 'number of the song now')
    .argument('<to>', 'number it gets')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON document')
    .addHelpText('after', examples("playlist move 'Road trip' 7 1"))
    .action(async (playlist, from, to, options) => (await commands()).move(playlist, from, to, all(options)));
  playlist
    .command('rename')
    .description('rename a playlist')
    .argument('<name-or-id>')
    .argument('<new-name...>')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON document')
    .addHelpText('after', examples("playlist rename 'Road trip' Autumn drive"))
    .action(async (playlist, words, options) => (await commands()).rename(playlist, words, all(options)));
  playlist
    .command('delete')
    .description('delete a playlist for everybody; the songs stay')
    .argument('<name-or-id...>')
    .option('--profile <name>', PROFILE)
    .option('--json', 'one JSON document')
    .addHelpText('after', examples('playlist delete Road trip'))
    .action(async (playlist, options) => (await commands()).deletePlaylist(playlist, all(options)));
}
