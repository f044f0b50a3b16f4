// Asks mpv for this computer's audio outputs.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { SoundCardJson } from '../../../lib/api/computer.ts';
import type { Millis } from '../../../lib/time.ts';

const TIMEOUT_MS: Millis = 10_000;

/** Reads lines such as `  'alsa/default' (Default ALSA Output)`, leaving out mpv's own default. */
export function parseSoundCards(help: string): SoundCardJson[] {
  return [...help.matchAll(/^\s*'(.+?)' \((.*)\)\s*$/gm)]
    .map(([, id = '', name]) => ({ id, name: name || id }))
    .filter(({ id }) => id !== 'auto');
}

export async function soundCards(mpv: string): Promise<SoundCardJson[]> {
  const options = { timeout: TIMEOUT_MS, windowsHide: true };
  return promisify(execFile)(mpv, ['--no-config', '--audio-device=help'], options).then(
    ({ stdout }) => parseSoundCards(stdout),
    () => [],
  );
}
