// Shows a computer's message (lib/advice.ts) on a page, where "this computer" would mean the one with the browser.
import type { Part } from '../../lib/advice.ts';
import { command } from '../../lib/system/command.ts';

export const sentenceText = (parts: readonly Part[], name: string): string =>
  parts
    .map(({ text, kind, args, computer }) => {
      if (kind === 'computer') return name;
      if (!args || computer) return text;
      return `${kind === 'run' ? `run this on ${name}: ` : ''}${command(args.join(' '))}`;
    })
    .join('');
