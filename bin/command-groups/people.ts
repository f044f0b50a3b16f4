// The command `user` and those below it.
import { Argument, type Command, Option } from 'commander';
import { allOptions, examples } from './shared.ts';

const commands = () => import('../commands/user.ts');
const invitations = () => import('../commands/invitations.ts');

const AS = 'Log in as an owner or as yourself (prompts for the password)';
const FROM_STDIN = 'Read passwords from stdin, one per line: the --as password first, then the new one';

export function declarePeople(program: Command): void {
  const all = allOptions(program);
  program.commandsGroup('Network and accounts:');

  const user = program
    .command('user')
    .description('Manage accounts on a private network')
    .addHelpText('after', examples('user invite Ben --as Anna', 'user app-password Anna Phone'));
  /** A command that a person may give. */
  const change = (name: string): Command =>
    user
      .command(name)
      .option('--as <name>', AS)
      .option('--password-stdin', FROM_STDIN)
      .option('--json', 'Output as JSON');
  user
    .command('list', { isDefault: true })
    .description('List accounts and their music apps')
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('user list'))
    .action(async (options) => (await commands()).list(all(options)));
  change('invite')
    .description('Print a link with which a person chooses their own password')
    .argument('<name>', 'Their name')
    .option('--owner', 'Invite them as an owner, who runs the house')
    .addOption(new Option('--guest', 'Invite them as a guest, who can only listen').conflicts('owner'))
    .option('--days <n>', 'Number of days for which a guest can listen')
    .option('--yes', 'Do not ask if the name already has playlists or likes')
    .addHelpText('after', '\nThe link works once, for 7 days. It replaces any earlier link for that person.')
    .addHelpText('after', examples('user invite Ben --as Anna', 'user invite Gil --guest --days 3 --as Anna'))
    .action(async (name, options) => (await invitations()).invite(name, all(options)));
  user
    .command('invitations')
    .description('List the pending invitations')
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('user invitations'))
    .action(async (options) => (await invitations()).list(all(options)));
  change('uninvite')
    .description('Revoke an invitation')
    .argument('<name>', 'Name of the invited person')
    .addHelpText('after', examples('user uninvite Ben --as Anna'))
    .action(async (name, options) => (await invitations()).revoke(name, all(options)));
  change('add')
    .description('Create an account')
    .argument('<name>', 'Username')
    .option('--owner', 'Make the user an owner, who can manage accounts and computers')
    .addOption(new Option('--guest', 'Make the user a guest, who can only listen').conflicts('owner'))
    .option('--days <n>', 'Number of days until a guest account expires')
    .addHelpText('after', examples('user add Anna --owner', 'user add Gil --guest --days 3 --as Anna'))
    .action(async (name, options) => (await commands()).add(name, all(options)));
  change('password')
    .description('Change a password and log the user out; app passwords keep working')
    .argument('<name>', 'Username')
    .addHelpText(
      'after',
      '\nTo reset a forgotten password, run this on the computer where the account was created,\nor on the successor that leave or forget named.',
    )
    .addHelpText('after', examples('user password Ben', 'user password Ben --as Ben'))
    .action(async (name, options) => (await commands()).password(name, all(options)));
  change('rename')
    .description('Rename an account, keeping its data, password and app passwords')
    .argument('<old>', 'Current username')
    .argument('<new>', 'New username')
    .addHelpText('after', examples('user rename Ana Anna', 'user rename Ben Benjamin --as Ben'))
    .action(async (from, to, options) => (await commands()).rename(from, to, all(options)));
  change('explicit')
    .description('Turn explicit songs off for a member or guest, who cannot undo it')
    .argument('<name>', 'Username')
    .addArgument(new Argument('<setting>', 'New setting; on leaves the choice to them').choices(['on', 'off']))
    .addHelpText('after', examples('user explicit Ben off --as Anna'))
    .action(async (name, wanted, options) => (await commands()).explicit(name, wanted, all(options)));
  change('remove')
    .description('Remove an account and revoke its app passwords, but keep its playlists and likes')
    .argument('<name>', 'Username')
    .addHelpText('after', examples('user remove Ben --as Anna'))
    .action(async (name, options) => (await commands()).remove(name, all(options)));
  change('app-password')
    .description('Create an app password for a music app')
    .argument('<name>', 'Username')
    .argument('<label>', 'Name of the app or device')
    .addHelpText('after', examples('user app-password Ben Phone --as Ben'))
    .action(async (name, label, options) => (await commands()).appPassword(name, label, all(options)));
  change('app-remove')
    .description('Revoke an app password')
    .argument('<name>', 'Username')
    .argument('<label-or-id>', 'Label or ID of the app password')
    .addHelpText('after', examples('user app-remove Ben Phone --as Ben'))
    .action(async (name, app, options) => (await commands()).appRemove(name, app, all(options)));
}
