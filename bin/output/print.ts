// Writes a command's output.

/** Only adds a line break, so text from people, tags and files must go through `printable` first. */
export const print = (text: string): void => void process.stdout.write(`${text}\n`);
