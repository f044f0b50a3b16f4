// Asks before doing something that is hard to undo.
import { createInterface } from 'node:readline';
import { PeerError } from '../lib/errors.ts';
import { wrap } from './output/wrap.ts';

export const YES = /^y(es)?$/i;
export const NO = /^no?$/i;

/** Ctrl-C and Ctrl-D end the command. They never count as "no", after which a command may carry on.
 *  @throws PeerError CANCELLED */
async function ask(question: string, isAnswer: (line: string) => boolean): Promise<string> {
  const prompt = `${wrap(question, process.stderr.columns || Infinity)} `;
  const terminal = createInterface({ input: process.stdin, output: process.stderr, prompt });
  // Lines may still be waiting after the input has ended, and prompting then throws.
  let isOpen = true;
  terminal.once('close', () => (isOpen = false));
  terminal.prompt();
  for await (const line of terminal) {
    if (isAnswer(line.trim())) {
      terminal.close();
      return line.trim();
    }
    terminal.setPrompt('Please answer y or n: ');
    if (isOpen) terminal.prompt();
  }
  process.stderr.write('\n');
  throw new PeerError('CANCELLED', 'cancelled');
}

/** Scripts are never asked, and never agree. @throws PeerError CANCELLED */
export async function agrees(question: string): Promise<boolean> {
  return process.stdin.isTTY === true && YES.test(await ask(`${question} [y/N]`, () => true));
}

/** For a question on a terminal that has no default answer. @throws PeerError CANCELLED */
export async function askYesOrNo(question: string): Promise<boolean> {
  return YES.test(await ask(`${question} [y/n]`, (line) => YES.test(line) || NO.test(line)));
}

/** For a question on a terminal. An empty answer ends the command. @throws PeerError CANCELLED */
export async function askForText(question: string): Promise<string> {
  const answer = await ask(question, () => true);
  if (answer === '') throw new PeerError('CANCELLED', 'nothing was changed');
  return answer;
}

export const wouldAsk = ({ yes }: { readonly yes?: boolean | undefined }): boolean => !yes && process.stdin.isTTY;

/** Throws unless the user agrees. With --yes or in a script, it goes ahead unasked. @throws PeerError CANCELLED */
export async function confirm(question: string, { yes }: { readonly yes?: boolean | undefined }): Promise<void> {
  if (!wouldAsk({ yes })) return;
  if (!(await agrees(question))) throw new PeerError('CANCELLED', 'nothing was changed');
}
