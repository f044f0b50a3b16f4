// The `user` command and its subcommands, which manage accounts, invitations and the passwords of music apps.
import { Argument, type Command, Option } from 'commander';
import { type AllOptions, allOptions, examples } from './shared.ts';

const commands = () => import('../commands/user.ts');
const invitations = () => import('../commands/invitations.ts');

const AS = 'Log in as an owner or as yourself (prompts for the password)';
const SAME_PERSON = 'If the name was used before, take it for the same person without asking';
const FROM_STDIN = 'Read passwords from stdin, one per line: the --as password first, then the new one';

/** Adds a subcommand that changes something, with the options for logging in. */
const commandWithLogin = (user: Command, name: string): Command =>
  user
    .command(name)
    .option('--as <name>', AS)
    .option('--password-stdin', FROM_STDIN)
    .option('--json', 'Output as JSON');

export function declarePeople(program: Command): void {
  program.commandsGroup('Your house:');

  const user = program
    .command('user')
    .description('Invite and manage the people of a private house')
    .addHelpText('after', examples('user invite Ben --as Anna', 'user app-password Anna Phone'));

  const all = allOptions(program);
  declareList(user, all);
  declareInvitations(user, all);
  declareAccounts(user, all);
  declareAppPasswords(user, all);
}

function declareList(user: Command, all: AllOptions): void {
  user
    .command('list', { isDefault: true })
    .description('List people and their music apps')
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('user list'))
    .action(async (options) => (await commands()).list(all(options)));
}

function declareInvitations(user: Command, all: AllOptions): void {
  commandWithLogin(user, 'invite')
    .description('Print a link with which a person chooses their own password')
    .argument('<name>', 'Their name')
    .option('--owner', 'Invite them as an owner, who runs the house')
    .addOption(new Option('--guest', 'Invite them as a guest, who can only listen').conflicts('owner'))
    .option('--days <n>', 'Number of days for which a guest can listen')
    .option('--yes', SAME_PERSON)
    .addHelpText('after', '\nThe link works once, for 7 days. It replaces any earlier link for that person.')
    .addHelpText('after', examples('user invite Ben --as Anna', 'user invite Gil --guest --days 3 --as Anna'))
    .action(async (name, options) => (await invitations()).invite(name, all(options)));

  user
    .command('invitations')
    .description('List the pending invitations')
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('user invitations'))
    .action(async (options) => (await invitations()).list(all(options)));

  commandWithLogin(user, 'uninvite')
    .description('Revoke an invitation')
    .argument('<name>', 'Name of the invited person')
    .addHelpText('after', examples('user uninvite Ben --as Anna'))
    .action(async (name, options) => (await invitations()).revoke(name, all(options)));
}

function declareAccounts(user: Command, all: AllOptions): void {
  commandWithLogin(user, 'add')
    .description('Add a person with a password that you choose')
    .argument('<name>', 'Their name')
    .option('--owner', 'Make them an owner, who can manage people and computers')
    .addOption(new Option('--guest', 'Make them a guest, who can only listen').conflicts('owner'))
    .option('--days <n>', 'Number of days for which a guest can listen')
    .option('--yes', SAME_PERSON)
    .addHelpText('after', examples('user add Anna --owner', 'user add Gil --guest --days 3 --as Anna'))
    .action(async (name, options) => (await commands()).add(name, all(options)));

  commandWithLogin(user, 'password')
    .description('Change a password and log the person out, also in their music apps')
    .argument('<name>', 'Their name')
    .addHelpText(
      'after',
      '\nTo reset a forgotten password, run this on the computer where the person was\n' +
        'added, or on the successor that retire or forget named.',
    )
    .addHelpText('after', examples('user password Ben', 'user password Ben --as Ben'))
    .action(async (name, options) => (await commands()).password(name, all(options)));

  commandWithLogin(user, 'rename')
    .description('Rename a person, keeping their data and passwords')
    .argument('<old>', 'Current name')
    .argument('<new>', 'New name')
    .addHelpText('after', examples('user rename Ana Anna', 'user rename Ben Benjamin --as Ben'))
    .action(async (from, to, options) => (await commands()).rename(from, to, all(options)));

  commandWithLogin(user, 'explicit')
    .description('Turn explicit songs off for a person or guest, who cannot undo it')
    .argument('<name>', 'Their name')
    .addArgument(new Argument('<setting>', 'New setting; on leaves the choice to them').choices(['on', 'off']))
    .addHelpText('after', examples('user explicit Ben off --as Anna'))
    .action(async (name, wanted, options) => (await commands()).explicit(name, wanted, all(options)));

  commandWithLogin(user, 'libraries')
    .description('Limit a person or guest to some libraries')
    .argument('<name>', 'Their name')
    .argument('[libraries...]', 'Libraries that they may see and play')
    .option('--all', 'Lift the limit')
    .addHelpText('after', examples('user libraries Ben Kids Books --as Anna', 'user libraries Ben --all --as Anna'))
    .action(async (name, libraries, options) => (await commands()).libraries(name, libraries, all(options)));

  commandWithLogin(user, 'remove')
    .description("Remove a person's account but keep their data, or remove an unused name from an open house")
    .argument('<name>', 'Their name')
    .addHelpText('after', examples('user remove Ben --as Anna'))
    .action(async (name, options) => (await commands()).remove(name, all(options)));
}

function declareAppPasswords(user: Command, all: AllOptions): void {
  commandWithLogin(user, 'app-password')
    .description('Create a password for a music app')
    .argument('<name>', 'Their name')
    .argument('<label>', 'Name of the app or device')
    .addHelpText('after', examples('user app-password Ben Phone --as Ben'))
    .action(async (name, label, options) => (await commands()).appPassword(name, label, all(options)));

  commandWithLogin(user, 'app-remove')
    .description("Revoke a music app's password")
    .argument('<name>', 'Their name')
    .argument('<label-or-id>', 'Name or ID of the music app')
    .addHelpText('after', examples('user app-remove Ben Phone --as Ben'))
    .action(async (name, app, options) => (await commands()).appRemove(name, app, all(options)));
}
