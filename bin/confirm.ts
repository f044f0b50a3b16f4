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

/** For a question on a terminal that has no default answer. @throws PeerError CANCELLED */
export async function askYesOrNo(question: string): Promise<boolean> {
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  terminal.setPrompt(`${wrap(`${question} [y/n]`, process.stderr.columns || Infinity)} `);
  terminal.prompt();
  for await (const line of terminal) {
    const answer = line.trim();
    if (/^(y|yes|n|no)$/i.test(answer)) {
      terminal.close();
      return /^y/i.test(answer);
    }
    terminal.setPrompt('Please answer y or n: ');
    terminal.prompt();
  }
  throw new PeerError('CANCELLED', 'nothing was changed');
}

/** Scripts are never asked. @throws PeerError CANCELLED */
export async function confirm(question: string, { yes }: { readonly yes?: boolean | undefined }): Promise<void> {
  if (yes || !process.stdin.isTTY) return;
  if (!(await agrees(question))) throw new PeerError('CANCELLED', 'nothing was changed');
}
