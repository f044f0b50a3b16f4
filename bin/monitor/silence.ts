// Says when the monitor hears no traffic between computers. A computer receives its own multicast even on a network that
// blocks it, so hearing a single computer is as suspicious as hearing none.
import { commandFor } from '../output/advice.ts';
import type { TrafficLog } from './traffic-log.ts';

/** @returns a sentence and the command that it leads to, or undefined once two computers have been heard */
export function silenceNotice({ machines, names }: TrafficLog): { text: string; command: string } | undefined {
  const [first, second] = machines.all;
  if (second) return undefined;

  const text = first
    ? `Only ${names.of(first.peer)} has been heard so far. If another computer is running, try:`
    : 'No heartbeats have arrived from this house. If a computer is running, try:';
  return { text, command: commandFor('doctor') };
}
