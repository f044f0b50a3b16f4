// Asks before doing something that is hard to undo.
import { createInterface } from 'node:readline/promises';
import { PeerError } from '../lib/errors.ts';

/** Scripts are never asked. @throws PeerError CANCELLED */
export async function confirm(question: string, { yes }: { readonly yes?: boolean | undefined }): Promise<void> {
  if (yes || !process.stdin.isTTY) return;
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const answer = await terminal.question(`${question} [y/N] `).catch(() => '');
  terminal.close();
  if (!/^y(es)?$/i.test(answer.trim())) throw new PeerError('CANCELLED', 'nothing was changed');
}
