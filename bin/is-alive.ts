import { readFile } from 'node:fs/promises';
import { codeOf } from '../lib/errors.ts';

/** Linux's PF_EXITING. */
const EXITING = 0x4;

export async function isAlive(pid: number): Promise<boolean> {
  try {
    process.kill(pid, 0);
  } catch (error) {
    if (codeOf(error) !== 'EPERM') return false;
  }
  // A process that has exited remains until its parent collects it, or until a share lets it close its files.
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const state = fields[0];
  const flags = Number(fields[6]);
  return state !== 'Z' && !(state !== 'R' && flags & EXITING);
}
