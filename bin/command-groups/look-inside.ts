// Commands that show what the machines do.
import { type Command, Option } from 'commander';
import { allOptions, collect, examples, filePath } from './shared.ts';

const GROUP = 'multicast address and port (default: as the peer here, or 239.255.83.80:17783)';
const INTERFACE = 'use only this network interface (repeatable; default: as the peer here)';

export function declareLookInside(program: Command): void {
  const all = allOptions(program);
  program.commandsGroup('Look inside:');

  program
    .command('status')
    .description('show the machines, the library, and whether all machines are up to date')
    .option('--files', 'list files here that cannot be shared, and why')
    .option('--json', 'one JSON document')
    .addHelpText('after', examples('status'))
    .action(async (options) => (await import('../commands/status.ts')).status(all(options)));

  program
    .command('roles')
    .description('show which machine does which job for all')
    .option('--json', 'one JSON array')
    .addHelpText('after', examples('roles'))
    .action(async (options) => (await import('../commands/roles.ts')).roles(all(options)));

  program
    .command('events')
    .description(
      'show what people and machines did, in one order for all machines; ~ marks events whose place may still change',
    )
    .option('--follow', 'wait for new events, until Ctrl-C')
    .option('--limit <n>', 'most events to show (default: 50; with --json, all)')
    .option('--json', 'one JSON object a line')
    .addHelpText('after', examples('events --follow --limit 10'))
    .action(async (options) => (await import('../commands/events.ts')).events(all(options)));

  program
    .command('login')
    .description('print a login link for the web page of this machine')
    .addHelpText('after', examples('login'))
    .action(async () => (await import('../commands/login.ts')).login(all({})));

  program
    .command('monitor')
    .description('watch what the machines say to each other; sends nothing')
    .option('--machine <name>', 'only messages of this machine: name, id or address (repeatable)', collect)
    .option('--in <place>', 'only messages in members, catalog or names (repeatable)', collect)
    .option('--kind <kind>', 'only this kind of message, such as operations (repeatable)', collect)
    .option('--json', 'one JSON object a line')
    .addOption(new Option('--record <file>', 'write what is heard into a file for Wireshark').argParser(filePath).conflicts('replay'))
    .option('--replay <file>', 'show such a file, or a capture of Wireshark or tcpdump, and no live messages', filePath)
    .option('--group <addr:port>', GROUP)
    .option('--interface <name>', INTERFACE, collect)
    .addHelpText(
      'after',
      examples('monitor', 'monitor --in catalog --machine kitchen', 'monitor --record evening.pcapng', 'monitor --replay evening.pcapng'),
    )
    .action(async (options) => (await import('../commands/monitor.ts')).monitor(all(options)));

  program
    .command('doctor')
    .description('find out why machines do not find each other, and what to do')
    .option('--long', 'also watch for some minutes whether the network forgets this computer')
    .option('--json', 'one JSON document: findings, and the way to each machine')
    .option('--group <addr:port>', GROUP)
    .option('--interface <name>', INTERFACE, collect)
    .addHelpText('after', examples('doctor', 'doctor --long'))
    .action(async (options) => (await import('../commands/doctor.ts')).doctor(all(options)));
}
