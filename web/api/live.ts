// News from the house: which kind of data has changed. Whoever shows such data asks for it again.
import { batch, type Signal, signal } from '@preact/signals';
import { type ApiEventData, type ApiEventKind, USER_DATA_KINDS, type UserDataChange } from '../../lib/api/events.ts';
import { comparable, folded } from '../../lib/typed-names.ts';
import { type QueryOf, urlOf } from './client.ts';
import { ask } from './machines.ts';
import { entered, openSession, profile } from './session.ts';
import { device, deviceType, isPlayerTab, tabsAsked } from './this-device.ts';

const KINDS: readonly ApiEventKind[] = ['cache', 'catalog', 'members', 'network', 'playing', 'scan', 'userData'];

/** The topics that only concern the person who uses this page. */
const OWN = { bookmarks: 'ownBookmarks', hidden: 'ownHidden', plays: 'ownPlays', stars: 'ownStars' } as const;
const USER_TOPICS = [...USER_DATA_KINDS, ...Object.values(OWN)];

/** Something that a page can follow. `userData` changes along with every kind of user data. */
export type Topic = ApiEventKind | (typeof USER_TOPICS)[number];

/** The topics that a list of playlists depends on, apart from the songs in them. */
export const PLAYLIST_TOPICS: readonly Topic[] = ['playlists', 'profiles'];
/** The topics that the charts depend on. Charts leave out private listening, and name the listeners. */
export const CHART_TOPICS: readonly Topic[] = ['catalog', 'plays', 'privacy', 'profiles'];

/** A number for each topic, which grows with each change. */
export const changes = Object.fromEntries([...KINDS, ...USER_TOPICS].map((topic) => [topic, signal(0)])) as Readonly<
  Record<Topic, Signal<number>>
>;

const playlistChanges = new Map<string, Signal<number>>();

/** A number that grows with each change of one playlist. */
export function changesOfPlaylist(id: string): Signal<number> {
  const count = playlistChanges.get(id) ?? signal(0);
  playlistChanges.set(id, count);
  return count;
}

function countChange({ kind, profile: whose, playlist }: UserDataChange): void {
  changes[kind].value += 1;
  const isOwn = whose === undefined || whose === comparable(folded(profile.peek()));
  if (isOwn && Object.hasOwn(OWN, kind)) changes[OWN[kind as keyof typeof OWN]].value += 1;
  if (kind !== 'playlists' && kind !== 'smartSongs') return;
  for (const [id, count] of playlistChanges) if (id === (playlist ?? id)) count.value += 1;
}

/** @param listed older computers don't say what has changed, so the default is everything */
export function userDataChanged(listed: readonly UserDataChange[] = USER_DATA_KINDS.map((kind) => ({ kind }))): void {
  batch(() => {
    changes.userData.value += 1;
    // A newer computer may name kinds that this page doesn't show.
    for (const change of listed) if (USER_DATA_KINDS.includes(change.kind)) countChange(change);
  });
}

/** Whether some machine of the house answers. */
export const isConnected = signal(true);

/** Grows when the page has found a machine again, the same or another. Whoever got no answer asks again. */
export const returns = signal(0);

/** The peer sends a sign of life every 5 s. */
const SILENCE_MS = 8_000;
const PAUSE_MS = 1_000;
const FORBIDDEN = 403;
const DATA = 'data: ';

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Counts all kinds up: something may have changed while nobody told us. */
const refresh = (): void =>
  batch(() => {
    returns.value += 1;
    for (const kind of KINDS) changes[kind].value += 1;
    userDataChanged();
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
  let kind: ApiEventKind | undefined;
  try {
    for (;;) {
      const silence = setTimeout(stop, SILENCE_MS);
      const { done, value } = await reader.read().finally(() => clearTimeout(silence));
      if (done) return;
      const lines = (text + value).split('\n');
      text = lines.pop() ?? '';
      for (const line of lines) {
        if (line.startsWith('event: ')) kind = KINDS.find((one) => line === `event: ${one}`);
        if (kind === undefined || !line.startsWith(DATA)) continue;
        if (kind === 'userData') userDataChanged((JSON.parse(line.slice(DATA.length)) as ApiEventData).changes);
        else changes[kind].value += 1;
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
