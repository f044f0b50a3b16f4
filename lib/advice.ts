// Messages whose commands, and whose mentions of the computer that wrote them, stay data until somebody shows them.
//
// A peer can't know how its reader runs the program, or whether the reader sits at this computer. Anyone on the network
// may read its messages, so they must name no data folder either. It therefore writes
//
//     say`${THIS_COMPUTER} has no owner; ${runHere('user add NAME --owner')}`
//
// and the terminal (bin/output/advice.ts) or the page (web/locales/sentence-text.ts) makes text of the parts.
import { command } from './system/command.ts';

export interface Part {
  /** The part in English, for a reader who knows nothing else about it. */
  readonly text: string;
  /** `computer` is the one that wrote the message. `run` is a `command` with the word that introduces it. `tool` is
   *  another program's command. Plain text has no kind. */
  readonly kind?: 'computer' | 'command' | 'run' | 'tool' | (string & {});
  /** A command's words after the program's name. */
  readonly args?: readonly string[];
  /** Where to run a command, if not on the computer that wrote the message. */
  readonly computer?: string;
  /** How the computer that wrote the message runs the program. */
  readonly program?: string;
}

/** One or more sentences. As a string or in JSON, it is their whole text. */
export class Sentence {
  readonly parts: readonly Part[];

  constructor(parts: readonly Part[]) {
    this.parts = parts;
  }

  toString(): string {
    return this.parts.map(({ text }) => text).join('');
  }

  toJSON(): string {
    return this.toString();
  }
}

export type Message = string | Sentence;

export const partsOf = (message: Message): readonly Part[] =>
  typeof message === 'string' ? [{ text: message }] : message.parts;

export function joinMessages(messages: readonly Message[], separator = ''): Sentence {
  const parts = messages.flatMap((message, i) => [...partsOf(i > 0 ? separator : ''), ...partsOf(message)]);
  return new Sentence(parts.filter(({ text }) => text !== ''));
}

/** Like a plain template, except that the sentences in it keep their parts. */
export const say = (texts: TemplateStringsArray, ...values: readonly (Message | number)[]): Sentence =>
  joinMessages(
    texts.flatMap((text, i) => {
      const value = values[i] ?? '';
      return [text, typeof value === 'number' ? String(value) : value];
    }),
  );

export const THIS_COMPUTER: Sentence = new Sentence([{ text: 'this computer', kind: 'computer' }]);
/** For the start of a sentence. */
export const THIS_COMPUTER_FIRST: Sentence = new Sentence([{ text: 'This computer', kind: 'computer' }]);

/** The words before a command. @param computer a name, or words such as "each of them" */
export const runWords = (computer?: string): string => (computer === undefined ? 'run:' : `run this on ${computer}:`);

function commandPart(kind: 'command' | 'run', args: string, computer?: string): Sentence {
  const text = kind === 'run' ? `${runWords(computer)} ${command(args)}` : command(args);
  return new Sentence([{ text, kind, args: args.split(' '), program: command(), ...(computer && { computer }) }]);
}

/** A command for the computer that writes the message. @param args words that contain no spaces themselves */
export const commandFor = (args: string): Sentence => commandPart('command', args);

/** The same after "run:", which continues a sentence. */
export const runHere = (args: string): Sentence => commandPart('run', args);

/** Advice for another computer, which continues a sentence. */
export const runOn = (computer: string, args: string): Sentence => commandPart('run', args, computer);

/** Another program's command, which must stay on one line. */
export const toolCommand = (text: string): Sentence => new Sentence([{ text, kind: 'tool' }]);
