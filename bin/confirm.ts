// Asks before doing something that is hard to undo.
import { createInterface } from 'node:readline/promises';
import { PeerError } from '../lib/errors.ts';
import { wrap } from './output/wrap.ts';

/** Scripts are never asked, and never agree. */
export async function agrees(question: string): Promise<boolean> {
  if (!process.stdin.isTTY) return false;
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const prompt = wrap(`${question} [y/N]`, process.stderr.columns || Infinity);
  const answer = await terminal.question(`${prompt} `).catch(() => '');
  terminal.close();
  return /^y(es)?$/i.test(answer.trim());
}

/** Scripts are never asked. @throws PeerError CANCELLED */
export async function confirm(question: string, { yes }: { readonly yes?: boolean | undefined }): Promise<void> {
  if (yes || !process.stdin.isTTY) return;
  if (!(await agrees(question))) throw new PeerError('CANCELLED', 'nothing was changed');
}
