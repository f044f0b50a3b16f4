// How to run the program on this computer, for hints in API errors and in the web app.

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
