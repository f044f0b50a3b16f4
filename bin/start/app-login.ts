// How music apps log in, as `start` tells it.
import { type Clock, type Millis, systemClock } from '../../lib/time.ts';
import type { Core } from '../../peer/core/core.ts';
import { program } from '../program.ts';

/** A new machine may become part of another one's network within its first seconds, and has another password then. */
const SETTLED_MS: Millis = 3_000;

/** The password of a closed network stays out of logs, like its code. */
export const passwordForLogs = ({ open }: Pick<Core, 'open'>, password: string): string | null =>
  open ? password : null;

export const appLogin = (peer: Pick<Core, 'open'>, password: string): string => {
  const shown = passwordForLogs(peer, password);
  return shown === null
    ? `any username; to see the password, run: ${program} status`
    : `any username, password ${shown}`;
};

/** Tells the password, and each later one, as soon as it lasts. */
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
    // a peer that stops has no passwords to tell
    callOff = clock.after(SETTLED_MS, () => void look().catch(() => undefined));
  };
  peer.onEvent(({ kind }) => {
    if (kind === 'network') lookSoon();
  });
  lookSoon();
}
