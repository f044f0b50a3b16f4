// Commands for scrobbling.
import { Argument, type Command } from 'commander';
import { SCROBBLE_SERVICES } from '../../lib/api/scrobbling-names.ts';
import { allOptions, examples, PROFILE } from './shared.ts';

const file = () => import('../commands/playback/scrobble.ts');

export function declareScrobbling(program: Command): void {
  const all = allOptions(program);
  program.commandsGroup('Listening:');
  const scrobble = program
    .command('scrobble')
    .description('Send your plays to ListenBrainz or Last.fm')
    .addHelpText('after', examples('scrobble connect listenbrainz', 'scrobble status'));
  const declare = (name: string, description: string, example: string): Command =>
    scrobble
      .command(name, { isDefault: name === 'status' })
      .description(description)
      .option('--profile <name>', PROFILE)
      .option('--json', 'Output as JSON')
      .addHelpText('after', examples(`scrobble ${name} ${example}`));

  declare('connect', 'Send your plays from this computer', 'listenbrainz --profile Anna')
    .addArgument(new Argument('<service>', 'Service').choices(SCROBBLE_SERVICES))
    .option('--url <base>', 'Address of a compatible server, before /1/submit-listens')
    .option('--token-stdin', 'Read the token from stdin; for Last.fm, the API key and shared secret on two lines')
    .action(async (service, options) => (await file()).connect(service, all(options)));
  declare('status', 'Show which computer sends, and what is waiting or was skipped', '--json').action(async (options) =>
    (await file()).status(all(options)),
  );
  declare('disconnect', 'Stop sending your plays', 'lastfm')
    .addArgument(new Argument('[service]', 'Service; both if omitted').choices(SCROBBLE_SERVICES))
    .action(async (service, options) => (await file()).disconnect(service, all(options)));
}
