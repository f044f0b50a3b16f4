// Commands for the devices of the house: which ones are on, and remote control.
import type { Command } from 'commander';
import { SPEED_MAX, SPEED_MIN } from '../../lib/playback/speed.ts';
import { actionWithDevice } from './device-option.ts';
import { allOptions, examples } from './shared.ts';

const ON = 'Device to control (default: the only one playing or paused)';

const devicesFile = () => import('../commands/playback/devices.ts');
const speakersFile = () => import('../commands/playback/network-speakers.ts');
const controlFile = () => import('../commands/playback/control.ts');

export function declareDevices(program: Command): void {
  program.commandsGroup('Listening:');

  declareDeviceManagement(program);
  declareRemoteControl(program);
}

function declareDeviceManagement(program: Command): void {
  const all = allOptions(program);

  const devices = program
    .command('devices')
    .description('Show what is playing, and rename or hide devices')
    .addHelpText('after', examples('devices', `devices name "Anna's phone" Kitchen`));

  devices
    .command('list', { isDefault: true })
    .description('List online devices and what they are playing')
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('devices --json'))
    .action(async (options) => (await devicesFile()).listDevices(all(options)));

  devices
    .command('name')
    .description('Rename a device')
    .argument('<device>', 'Current name or ID prefix')
    .argument('<name...>', 'New name')
    .addHelpText('after', examples('devices name 3fa8 Kitchen radio'))
    .action(async (device, name, options) => (await devicesFile()).nameDevice(device, name, all(options)));

  const hiding = [
    ['hide', 'Hide a UPnP or Cast speaker from everyone'],
    ['unhide', 'Show a hidden speaker again'],
  ] as const;
  for (const [name, description] of hiding) {
    devices
      .command(name)
      .description(description)
      .argument('<device...>', 'Name or ID prefix')
      .option('--json', 'Output as JSON')
      .addHelpText('after', examples(`devices ${name} Bedroom TV`))
      .action(async (device, options) => (await speakersFile())[name](device, all(options)));
  }

  devices
    .command('hidden')
    .description('List the hidden speakers that are online')
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('devices hidden'))
    .action(async (options) => (await speakersFile()).listHidden(all(options)));

  devices
    .command('discovery')
    .description('Show or set whether your computers look for UPnP/DLNA and Google Cast speakers')
    .argument('[state]', "New setting: 'on' or 'off'")
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('devices discovery', 'devices discovery off'))
    .action(async (state, options) => (await speakersFile()).discovery(state, all(options)));
}

function declareRemoteControl(program: Command): void {
  const all = allOptions(program);

  const control = program
    .command('control')
    .description('Control playback on a device')
    .addHelpText('after', examples('control pause --on kitchen', 'control volume 40 --on kitchen'));

  const buttons = [
    ['pause', 'Pause playback', 'pause'],
    ['play', 'Resume playback', 'resume'],
    ['next', 'Skip to the next song or chapter', 'next'],
    ['previous', 'Go back by a song or chapter', 'previous'],
  ] as const;
  for (const [name, description, shortcut] of buttons) {
    control
      .command(name)
      .description(description)
      .option('--on <device...>', ON)
      .addHelpText('after', examples(`control ${name} --on kitchen`))
      .action(async (options) => (await controlFile())[shortcut](all(options)));
    program
      .command(shortcut)
      .description(`${description} (same as control ${name})`)
      .option('--on <device...>', ON)
      .addHelpText('after', examples(`${shortcut} --on kitchen`))
      .action(async (options) => (await controlFile())[shortcut](all(options)));
  }

  const seek = control
    .command('seek')
    .description('Jump to a position in the current song')
    .argument('<time>', 'Position in seconds (90), minutes and seconds (1:30), or with hours (2:01:30)')
    .option('--on <device...>', ON)
    .addHelpText('after', examples('control seek 1:30 --on kitchen'));
  actionWithDevice(seek, async (words, options) => (await controlFile()).seek(words.join(' '), all(options)));

  const volume = control
    .command('volume')
    .description('Set the volume')
    .argument('<percent>', 'Volume from 0 to 100')
    .option('--on <device...>', ON)
    .addHelpText('after', examples('control volume 40 --on kitchen'));
  actionWithDevice(volume, async (words, options) => (await controlFile()).volume(words.join(' '), all(options)));

  const speed = control
    .command('speed')
    .description('Set the speed of an audiobook or podcast')
    .argument('<speed>', `Speed from ${SPEED_MIN} to ${SPEED_MAX}`)
    .option('--on <device...>', ON)
    .addHelpText('after', examples('control speed 1.25 --on kitchen'));
  actionWithDevice(speed, async (words, options) => (await controlFile()).speed(words.join(' '), all(options)));

  const sleep = control
    .command('sleep')
    .description('Set or turn off the sleep timer')
    .argument('<when>', "Minutes until playback stops, 'song' or 'chapter' for the end of the current one, or 'off'")
    .option('--on <device...>', ON)
    .addHelpText('after', examples('control sleep 30 --on kitchen', 'control sleep chapter', 'control sleep off'));
  actionWithDevice(sleep, async (words, options) => (await controlFile()).sleep(words.join(' '), all(options)));
}
