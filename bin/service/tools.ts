// Runs the operating system's service tools and writes their files.
import { execFile } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import { messageOf, PeerError } from '../../lib/errors.ts';
import { dataFromNote } from './job.ts';
import type { Installation } from './service.ts';

/** @returns the tool's output
 *  @throws PeerError UNSUPPORTED with the tool's own explanation */
export async function runTool(tool: string, ...args: readonly string[]): Promise<string> {
  try {
    return (await promisify(execFile)(tool, args, { windowsHide: true })).stdout;
  } catch (cause) {
    const why = messageOf((cause as { stderr?: string }).stderr?.trim() || cause).trim();
    throw new PeerError('UNSUPPORTED', `'${[tool, ...args].join(' ')}' failed: ${why}`, { cause });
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

/** @returns undefined unless `service install` wrote the file */
export async function readUnit(file: string): Promise<Installation | undefined> {
  const data = dataFromNote(await readFile(file, 'utf8').catch(() => ''));
  return data === undefined ? undefined : { file, data };
}
