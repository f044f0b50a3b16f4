// How to run the program on this computer, for hints in API errors and in the web app.

/** This form works in a clone and in an npm installation. */
export const DEFAULT_COMMAND = 'npx spotify-peer';

let current = DEFAULT_COMMAND;

export const command = (): string => current;

/** The program calls this when it starts, and the web app when a computer has told it. */
export function setCommand(text: string): void {
  current = text;
}
