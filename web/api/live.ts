// News from the house: which kind of data has changed. Whoever shows such data asks for it again.
import { batch, type Signal, signal } from '@preact/signals';
import type { ApiEventKind } from '../../lib/api/events.ts';
import { type QueryOf, urlOf } from './client.ts';
import { ask } from './machines.ts';
import { entered, openSession, profile } from './session.ts';
import { device, deviceType, isPlayerTab, tabsAsked } from './this-device.ts';

const KINDS: readonly ApiEventKind[] = ['cache', 'catalog', 'members', 'network', 'playing', 'scan', 'userData'];

/** A number for each kind, which grows with each change. */
export const changes = Object.fromEntries(KINDS.map((kind) => [kind, signal(0)])) as Readonly<
  Record<ApiEventKind, Signal<number>>
>;

/** Whether some machine of the house answers. */
export const isConnected = signal(true);

/** Grows when the page has found a machine again, the same or another. Whoever got no answer asks again. */
export const returns = signal(0);

/** The peer sends a sign of life every 5 s. */
const SILENCE_MS = 8_000;
const PAUSE_MS = 1_000;
const FORBIDDEN = 403;

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Counts all kinds up: something may have changed while nobody told us. */
const refresh = (): void =>
  batch(() => {
    returns.value += 1;
    for (const kind of KINDS) changes[kind].value += 1;
  });

/** True if this page follows the news. A browser has six connections to one machine for all its tabs together, so a
 *  hidden tab does without, unless it is the player that others may control. */
const isFollowing = (): boolean => !document.hidden || isPlayerTab.value;

/** Calls back when a page that follows the news stops to do so, or the other way round.
 *  @returns a function that ends it */
function onTurn(turned: () => void): () => void {
  document.addEventListener('visibilitychange', turned);
  const end = isPlayerTab.subscribe(turned);
  return () => {
    document.removeEventListener('visibilitychange', turned);
    end();
  };
}

async function following(): Promise<void> {
  let end = (): void => undefined;
  await new Promise<void>((resolve) => (end = onTurn(() => isFollowing() && resolve())));
  end();
}

/** Reads server-sent events until the machine falls silent or the page is hidden. `EventSource` could neither log in
 *  nor go on to another machine. */
async function follow(answer: Response): Promise<void> {
  const reader = answer.body?.pipeThrough(new TextDecoderStream()).getReader();
  if (reader === undefined) return;
  const stop = (): void => void reader.cancel();
  // The machine knows the player and its person by this connection.
  const [wasPlayer, who] = [isPlayerTab.peek(), profile.peek()];
  const end = onTurn(() => (!isFollowing() || isPlayerTab.peek() !== wasPlayer) && stop());
  const endPerson = profile.subscribe((name) => name !== who && stop());
  let text = '';
  try {
    for (;;) {
      const silence = setTimeout(stop, SILENCE_MS);
      const { done, value } = await reader.read().finally(() => clearTimeout(silence));
      if (done) return;
      const lines = (text + value).split('\n');
      text = lines.pop() ?? '';
      for (const line of lines) {
        const kind = KINDS.find((one) => line === `event: ${one}`);
        if (kind !== undefined) changes[kind].value += 1;
      }
    }
  } finally {
    end();
    endPerson();
  }
}

/** Listens for as long as the page is open. Whatever ends the news, the next machine is asked at once. */
export async function listen(): Promise<never> {
  await tabsAsked;
  for (let isFirst = true; ; isFirst = false) {
    await Promise.all([following(), entered()]);
    const me: QueryOf<'GET /api/events'> = isPlayerTab.peek()
      ? { device, type: deviceType, profile: profile.peek() }
      : {};
    const answer = await ask(urlOf('GET /api/events', { query: me }), { isStream: true }).catch(() => undefined);
    isConnected.value = answer !== undefined;
    // The house was closed, or the login has ended: the page shows the door.
    if (answer?.status === FORBIDDEN) await openSession().catch(console.warn);
    if (answer?.ok) {
      if (!isFirst) refresh();
      const since = performance.now();
      await follow(answer).catch(() => undefined);
      if (performance.now() - since > PAUSE_MS) continue;
    }
    await sleep(PAUSE_MS);
  }
}
