// The computers of a house that has been made private, and how far each is from having joined it.
import type { JoiningJson } from '../../lib/api/network.ts';
import type { StatusJson } from '../../lib/api/status.ts';

interface Joining extends Omit<JoiningJson, 'state'> {
  /** A `reopened` computer was made open on purpose, so it offers no button to add it to the house that it has left. */
  readonly state: JoiningJson['state'] | 'closed' | 'reopened';
}

/** An open computer that is still listed as a member had joined, and has been made open since. */
export const joiningComputers = ({ network, members }: StatusJson): readonly Joining[] =>
  (network.joining ?? []).map((computer) => {
    if (computer.closed) return { ...computer, state: 'closed' };
    const isReopened = computer.state === 'open' && members.some(({ id }) => id === computer.peer);
    return isReopened ? { ...computer, state: 'reopened' } : computer;
  });
