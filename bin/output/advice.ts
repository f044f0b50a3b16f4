// Advice for a computer that may be this one or another, and that may run an older release.
import { shortId } from '../../lib/ids.ts';
import { lacks } from '../../lib/protocol/features.ts';
import { runOn } from '../../lib/system/command.ts';
import { program } from '../program.ts';
import { printable } from './text.ts';

interface Computer {
  readonly id: string;
  readonly name: string;
}

interface Versioned {
  readonly version?: string | null | undefined;
}

/** The part of a status that tells which computer this is, and which releases the others run. */
export interface House {
  readonly peer: Computer;
  readonly members: readonly (Computer & Versioned)[];
}

/** How release 0.7 and earlier spell the start of a command. The first match counts. */
export const EARLIER_SPELLINGS: readonly (readonly [current: string, earlier: string])[] = [
  ['backup-disk add DIR --with-data', 'storage --with-data'],
  ['backup-disk add DIR --no-with-data', 'storage --full-copy --folder DISK --no-with-data'],
  ['backup-disk add DIR', 'storage --full-copy --folder DIR'],
  ['house', 'network'],
  ['retire', 'leave'],
];

export const needsEarlierSpellings = ({ version }: Versioned): boolean =>
  lacks({ programVersion: version ?? undefined }, 'current-spellings');

/** Spells a command so that all of these computers know it. An unknown version counts as the current one. */
export function spelledFor(computers: readonly Versioned[], args: string): string {
  const spellings = EARLIER_SPELLINGS.find(([current]) => args.startsWith(current));
  return spellings && computers.some(needsEarlierSpellings) ? args.replace(...spellings) : args;
}

/** Advice for one computer of the house, which continues a sentence. */
export function runOnComputer({ id, name }: Computer, house: House, args: string): string {
  if (id === house.peer.id) return `run: ${program} ${args}`;
  const member = house.members.filter((one) => one.id === id);
  return runOn(printable(name) || shortId(id), spelledFor(member, args));
}
