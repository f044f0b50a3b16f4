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

/** The commands to try in turn. Windows has none. */
function commandsFor({ driver, device }: SoundOutput): Record<'ask' | 'unmute', Command>[] {
  const name = /^\w+\/(.+)/.exec(String(device))?.[1];
  if (driver === 'pulse' || driver === 'pipewire') {
    const sink = name ?? process.env['PULSE_SINK'] ?? '@DEFAULT_SINK@';
    const pactl = {
      ask: ['env', 'LC_ALL=C', 'pactl', '--', 'get-sink-mute', sink],
      unmute: ['pactl', '--', 'set-sink-mute', sink, '0'],
    } as const;
    // PipeWire may come without pactl. Its own tool takes no names, so it only reaches the default output.
    const wpctl = {
      ask: ['wpctl', 'get-volume', '@DEFAULT_AUDIO_SINK@'],
      unmute: ['wpctl', 'set-mute', '@DEFAULT_AUDIO_SINK@', '0'],
    } as const;
    return sink === '@DEFAULT_SINK@' ? [pactl, wpctl] : [pactl];
  }
  // AppleScript only reaches the default output.
  if (driver !== 'coreaudio' || name !== undefined) return [];
  return [
    {
      ask: ['osascript', '-e', 'output muted of (get volume settings)'],
      unmute: ['osascript', '-e', 'set volume output muted false'],
    },
  ];
}

async function run(output: SoundOutput, what: 'ask' | 'unmute'): Promise<string> {
  for (const [program, ...args] of commandsFor(output).map((commands) => commands[what])) {
    const text = await outputOf(program, args, TIMEOUT_MS).catch(() => undefined);
    if (text !== undefined) return text;
  }
  return '';
}

/** False if the system doesn't say. */
export const isSystemMuted = async (output: SoundOutput): Promise<boolean> =>
  /^(Mute: yes|Volume: .*\[MUTED\]|true)$/m.test(await run(output, 'ask'));

export async function unmuteSystem(output: SoundOutput): Promise<void> {
  await run(output, 'unmute');
}
