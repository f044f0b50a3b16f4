// Pieces that the declarations of commands share.
import type { Command, OptionValues } from 'commander';
import { expandHome } from '../../lib/system/home-path.ts';
import { plainCommand } from '../output/advice.ts';

export const PROFILE = 'Person to act as (default: the one shown by the profile command)';
export const PLAY_ON = 'Play on another device';
export const TAKE_OVER = "Don't ask before interrupting someone else's music on that device";

/** Gathers the values of an option that may be given several times. */
export const collect = (value: string, all: readonly string[] = []): string[] => [...all, value];

/** Parses an option that names a file. */
export const filePath = (value: string): string => expandHome(value);

/** Text below the help of a command. */
export const examples = (...lines: readonly string[]): string =>
  `\n${lines.length === 1 ? 'Example' : 'Examples'}:\n${lines.map((line) => `  ${plainCommand(line)}\n`).join('')}`;

/** Adds the options that stand before any command, such as --data. */
export const allOptions =
  (program: Command) =>
  <Own extends OptionValues>(options: Own): OptionValues & Own => ({ ...program.opts(), ...options });
export type AllOptions = ReturnType<typeof allOptions>;
