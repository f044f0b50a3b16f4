// The mute switch of the computer's own sound output, which a laptop's mute key sets and mpv can't see.
import { outputOf } from '../../../lib/launcher/spawn.ts';
import type { Millis } from '../../../lib/time.ts';

const TIMEOUT_MS: Millis = 2_000;

/** mpv's properties `current-ao` and `audio-device`. */
export interface SoundOutput {
  readonly driver: unknown;
  readonly device: unknown;
}

type Command = readonly [program: string, ...args: string[]];

/** @returns undefined where the system has no command for it, as on Windows */
function commandsFor({ driver, device }: SoundOutput): Record<'ask' | 'unmute', Command> | undefined {
  const name = /^\w+\/(.+)/.exec(String(device))?.[1];
  if (driver === 'pulse' || driver === 'pipewire') {
    const sink = name ?? process.env['PULSE_SINK'] ?? '@DEFAULT_SINK@';
    return {
      ask: ['env', 'LC_ALL=C', 'pactl', '--', 'get-sink-mute', sink],
      unmute: ['pactl', '--', 'set-sink-mute', sink, '0'],
    };
  }
  // AppleScript only reaches the default output.
  if (driver !== 'coreaudio' || name !== undefined) return undefined;
  return {
    ask: ['osascript', '-e', 'output muted of (get volume settings)'],
    unmute: ['osascript', '-e', 'set volume output muted false'],
  };
}

const run = async (command: Command | undefined): Promise<string> =>
  command ? outputOf(command[0], command.slice(1), TIMEOUT_MS).catch(() => '') : '';

/** False if the system doesn't say. */
export const isSystemMuted = async (output: SoundOutput): Promise<boolean> =>
  /^(Mute: yes|true)$/m.test(await run(commandsFor(output)?.ask));

export async function unmuteSystem(output: SoundOutput): Promise<void> {
  await run(commandsFor(output)?.unmute);
}
