// The line of `start` that says how music apps log in, and the password that it shows.
import { type Clock, type Millis, systemClock } from '../../lib/time.ts';
import type { Core } from '../../peer/core/core.ts';
import { runHere } from '../output/advice.ts';

/** A new computer may join another computer's network within its first seconds, which changes its password. */
const SETTLED_MS: Millis = 3_000;

/** The password of a closed (private) network stays out of logs, as its join code does. */
export const passwordForLogs = ({ open }: Pick<Core, 'open'>, password: string): string | null =>
  open ? password : null;

export const appLogin = (peer: Pick<Core, 'open'>, password: string): string => {
  const shown = passwordForLogs(peer, password);
  return shown === null ? `any username; to see the password, ${runHere('status')}` : `any username, password ${shown}`;
};

/** Calls `tell` with the password, and again when it changes, once SETTLED_MS have passed without a network event. */
export function onAppPassword(
  peer: Pick<Core, 'appPasswords' | 'onEvent'>,
  tell: (password: string) => void,
  clock: Clock = systemClock,
): void {
  let told: string | undefined;
  let callOff = (): void => {};
  const look = async (): Promise<void> => {
    const [password] = await peer.appPasswords();
    if (password === undefined || password === told) return;
    told = password;
    tell(password);
  };
  const lookSoon = (): void => {
    callOff();
    // Asking for the passwords fails while the peer is stopping.
    callOff = clock.after(SETTLED_MS, () => void look().catch(() => undefined));
  };
  peer.onEvent(({ kind }) => {
    if (kind === 'network') lookSoon();
  });
  lookSoon();
}
