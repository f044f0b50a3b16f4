// How advice names the program, and which computer the advice is for.
//
// Advice for this computer follows "run: " or "with: ", or stands in backticks or on an indented line of its own. A
// peer writes it with `command()`, which names no data folder, because anyone on the network may read it. The terminal
// completes it with `completeAdvice`. Advice for another computer comes from `runOn`, and is never completed.

let current = 'spotify-peer';
let full: string | undefined;

export const command = (): string => current;

/** This form works from any folder. It can contain the user's name, so it is only for the user of this computer. */
export const fullCommand = (): string | undefined => full;

/** The program calls this when it starts, and the web app when a computer has told it. */
export function setCommand(text: string, fullText: string = text): void {
  current = text;
  full = fullText;
}

/** Advice for another computer, which continues a sentence. @param computer a name, or words such as "each of them" */
export const runOn = (computer: string, args: string): string => `run this on ${computer}: ${command()} ${args}`;

/** Any form of `command()` before its arguments. The peer may have been started in another way than this process. */
const PROGRAM = String.raw`(?:docker exec -it \S+ |node )?[\w./\\-]*spotify-peer(?:\.cmd|\.js)? (?!--data )`;
const LEAD_IN = String.raw`(?<=\b(?:run|with): |\x60|\n +)(?<!run this on [^:,\n]*: )`;

/** Puts `program` into the advice for this computer. Advice that already names a data folder is left alone. */
export const completeAdvice = (text: string, program: string): string =>
  text.replace(new RegExp(LEAD_IN + PROGRAM, 'g'), () => `${program} `);

/** Turns advice for this computer into advice for the computer whose peer answered in its place.
 *  @param program the start of the commands that the terminal has added to the text */
export function redirectAdvice(text: string, computer: string, program: string): string {
  const own = program.replaceAll(/[^\w\s]/g, '\\$&');
  return text.replace(
    new RegExp(String.raw`\b(run|with):(\s+)(?:${own} |(${PROGRAM}))`, 'g'),
    (_, word: string, gap: string, theirs = `${command()} `) => `${word} this on ${computer}:${gap}${theirs}`,
  );
}
