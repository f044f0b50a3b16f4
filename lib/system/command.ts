// How this computer runs the program, in the forms that different readers may see.

/** Forms that work from any folder. Their paths can contain the user's name. */
interface PrivateCommands {
  readonly full: string;
  /** Also has `--data`, if that is needed to reach this peer. */
  readonly withData: string;
}

let current = 'spotify-peer';
let privateForms: PrivateCommands | undefined;

/** In a peer, this form is for anyone. Its messages use lib/advice.ts, so that their reader can choose another. */
export const command = (args?: string): string => (args ? `${current} ${args}` : current);

export const privateCommands = (): PrivateCommands | undefined => privateForms;

/** The program calls this when it starts, and the web app when a computer has told it. */
export function setCommand(text: string, forms?: PrivateCommands): void {
  current = text;
  privateForms = forms;
}
