// Runs the operating system's service tools and writes their files.
import { once } from 'node:events';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { text as readAll } from 'node:stream/consumers';
import { messageOf, PeerError } from '../../lib/errors.ts';
import { spawn } from '../../lib/launcher/spawn.ts';
import { dataFromNote } from './job.ts';
import { missingProgram } from './missing-program.ts';
import type { Installation } from './service.ts';

/** @returns the tool's output
 *  @throws PeerError UNSUPPORTED with the tool's own explanation */
export async function runTool(tool: string, ...args: readonly string[]): Promise<string> {
  try {
    const child = spawn(tool, args, { stdio: ['ignore', 'pipe', 'pipe'], windowsHide: true });
    const [[code], output, errors] = await Promise.all([
      once(child, 'close'),
      readAll(child.stdout),
      readAll(child.stderr),
    ]);
    if (code !== 0) throw new Error(errors.trim() || `it exited with code ${code}`);
    return output;
  } catch (cause) {
    throw new PeerError('UNSUPPORTED', `'${[tool, ...args].join(' ')}' failed: ${messageOf(cause)}`, { cause });
  }
}

/** @returns the tool's output, or undefined if it failed or isn't installed */
export const tryTool = (tool: string, ...args: readonly string[]): Promise<string | undefined> =>
  runTool(tool, ...args).catch(() => undefined);

export async function writeUnit(file: string, text: string): Promise<void> {
  try {
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text, { mode: 0o644 });
  } catch (cause) {
    throw new PeerError('FORBIDDEN', `can't write ${file} (${messageOf(cause)}); check its permissions`, { cause });
  }
}

/** @param commandIn reads the words of the command line from the file's text
 *  @returns undefined unless `service install` wrote the file */
export async function readUnit(file: string, commandIn: (text: string) => string[]): Promise<Installation | undefined> {
  const text = await readFile(file, 'utf8').catch(() => '');
  const data = dataFromNote(text);
  return data === undefined ? undefined : { file, data, missing: await missingProgram(commandIn(text)) };
}
