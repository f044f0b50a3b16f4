// Asks mpv for this computer's audio outputs.
import type { SoundCardJson } from '../../../lib/api/computer.ts';
import { outputOf } from '../../../lib/launcher/spawn.ts';
import type { Millis } from '../../../lib/time.ts';

const TIMEOUT_MS: Millis = 10_000;

/** ALSA lists its converters and bridges as if they were outputs. */
const ALSA_PLUGIN = /^alsa\/(lavrate|samplerate|speex(rate)?|upmix|vdownmix|jack|oss|usbstream)\b/;

/** Reads lines such as `  'alsa/default' (Default ALSA Output)`, leaving out the defaults of mpv and its drivers. */
export function parseSoundCards(help: string): SoundCardJson[] {
  return [...help.matchAll(/^\s*'(.+?)' \((.*)\)\s*$/gm)]
    .map(([, id = '', name]) => ({ id, name: name || id }))
    .filter(({ id }) => id.includes('/') && !ALSA_PLUGIN.test(id));
}

export async function soundCards(mpv: string): Promise<SoundCardJson[]> {
  return outputOf(mpv, ['--no-config', '--audio-device=help'], TIMEOUT_MS).then(parseSoundCards, () => []);
}
