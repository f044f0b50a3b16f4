// Live events, which say what kind of data has changed so that its views can reload.
import { batch, computed, effect, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { ApiEventData, ApiEventKind, UserDataChange } from '../../lib/api/events.ts';
import { comparable, folded } from '../../lib/typed-names.ts';
import { PROFILE_TOPICS, USER_DATA_TOPICS } from '../../lib/user-data/kinds.ts';
import { type QueryOf, requestHooks, urlOf } from './client.ts';
import { isConnected, isUnreachable, until } from './connection.ts';
import { connection, fetchWithFailover, isAtOwnAddress, standIn, watchOwnComputer } from './machines.ts';
import { SIGN } from './requests.ts';
import { hasAccess, joining, needsLogin, openSession, permanentName, session } from './session.ts';
import { needsEvents, receiveRelayed, relay, release, shouldHold, type StreamUpdate } from './shared-stream.ts';
import { device, deviceType, isPlayerTab, playerTabChosen } from './this-device.ts';

const KINDS: readonly ApiEventKind[] = ['cache', 'catalog', 'members', 'network', 'playing', 'scan', 'userData'];

type OwnTopic = `own${Capitalize<(typeof PROFILE_TOPICS)[number]>}`;

/** The topics that only concern the person who uses this page, such as `ownStars` for `stars`. */
const OWN = new Map<string, OwnTopic>(
  PROFILE_TOPICS.map((topic) => [topic, `own${topic.charAt(0).toUpperCase()}${topic.slice(1)}` as OwnTopic]),
);
const USER_TOPICS = [...USER_DATA_TOPICS, ...OWN.values()];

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

/** Follows `changes.playing` a moment later, so that other requests don't hold up a remote pause or seek. */
export const afterPlayingChanges = signal(0);
const AFTER_PLAYING_MS = 150;
changes.playing.subscribe((count) => setTimeout(() => (afterPlayingChanges.value = count), AFTER_PLAYING_MS));

const playlistChanges = new Map<string, Signal<number>>();

/** A number that grows with each change of one playlist. */
export function changesOfPlaylist(id: string): Signal<number> {
  const count = playlistChanges.get(id) ?? signal(0);
  playlistChanges.set(id, count);
  return count;
}

function countChange({ kind, profile: whose, playlist }: UserDataChange): void {
  changes[kind].value += 1;
  const isOwn = whose === undefined || whose === comparable(folded(permanentName.peek()));
  const ownTopic = OWN.get(kind);
  if (isOwn && ownTopic) changes[ownTopic].value += 1;

  if (kind !== 'playlists' && kind !== 'smartSongs') return;
  // A change that names no playlist counts for all of them.
  for (const [id, count] of playlistChanges) if (id === (playlist ?? id)) count.value += 1;
}

/** @param listed what has changed; by default, everything */
export function userDataChanged(listed: readonly UserDataChange[] = USER_DATA_TOPICS.map((kind) => ({ kind }))): void {
  batch(() => {
    changes.userData.value += 1;
    // A newer computer may name kinds that this page doesn't show.
    for (const change of listed) if (USER_DATA_TOPICS.includes(change.kind)) countChange(change);
  });
}

/** Counts reconnections, so that failed requests can be retried. */
export const reconnections = signal(0);

/** The peer sends a keep-alive every 5 s. */
const KEEP_ALIVE_MS = 5_000;
const SILENCE_MS = 8_000;
const PAUSE_MS = 1_000;
/** How long the first reads wait for the stream, which a proxy may hold back. */
const FIRST_STREAM_MS = 3_000;
const FORBIDDEN = 403;
const DATA = 'data: ';
const SESSION = 'session: ';

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Invalidates every topic, because events may have been missed. */
const refresh = (): void =>
  batch(() => {
    reconnections.value += 1;
    for (const kind of KINDS) changes[kind].value += 1;
    userDataChanged();
  });

function apply(update: StreamUpdate): void {
  if (typeof update === 'object') {
    if (update.kind === 'userData') userDataChanged(update.changes);
    else changes[update.kind].value += 1;
    return;
  }

  // The stream's result contradicts what this tab knows of the connection, so a probe has to decide.
  if (isConnected.peek() === (update === 'unreachable')) void connection.check();
  if (update === 'connected') refresh();
  // The network was made private, or the login has expired, so the page has to show the login form.
  if (update === 'forbidden') openSession().catch(console.warn);
}

function publish(update: StreamUpdate): void {
  relay(update);
  apply(update);
}

/** Applies what another tab relays. A hidden tab makes no requests, and catches up when it is shown. */
function followOtherTabs(): void {
  let missed: StreamUpdate | undefined;
  receiveRelayed((update) => {
    if (!hasAccess.peek()) return;
    if (needsEvents.peek()) apply(update);
    else missed = typeof update === 'object' ? 'connected' : update;
  });

  needsEvents.subscribe((isNeeded) => {
    if (isNeeded && missed !== undefined) apply(missed);
    missed = undefined;
  });
}

/** The address of the stream that this tab should hold, if any. The peer learns the player and its person from it. */
const wantedStream = computed(() => {
  if (!shouldHold.value || !hasAccess.value) return undefined;
  const query: QueryOf<'GET /api/events'> = isPlayerTab.value
    ? { device, type: deviceType, profile: permanentName.value }
    : {};
  return urlOf('GET /api/events', { query });
});

/** True from the start of `listen` until the first stream has opened, has failed, or is taking too long. */
const isFirstStreamDue = signal(false);
/** Whether the page has read anything that a stream which opens now would not keep up to date. */
let hasRead = false;

/** Reads wait for the first stream. Otherwise they would have to be repeated, in case of a change in between. */
const mayRead = computed(
  () => !isFirstStreamDue.value || !isConnected.value || (session.value !== undefined && !wantedStream.value),
);

function beforeRead(path: string): Promise<void> | undefined {
  if (path === SIGN) return undefined;
  if (!mayRead.peek()) return until(mayRead).then(() => void (hasRead = true));
  hasRead = true;
  return undefined;
}
requestHooks.beforeRead = beforeRead;

async function nextStream(): Promise<string> {
  if (wantedStream.peek() === undefined) release();
  let end = (): void => undefined;
  const url = await new Promise<string>((resolve) => (end = wantedStream.subscribe((one) => one && resolve(one))));
  end();
  return url;
}

/** Reads server-sent events until the machine falls silent or this stream is no longer wanted. `EventSource` could
 *  neither log in nor go on to another machine. */
async function follow(answer: Response, url: string, askedStandIn: string | undefined): Promise<void> {
  const reader = answer.body?.pipeThrough(new TextDecoderStream()).getReader();
  if (reader === undefined) return;

  const stop = (): void => void reader.cancel().catch(() => undefined);
  const wasAtOwnAddress = isAtOwnAddress.peek();
  const end = effect(() => {
    if (standIn.value !== askedStandIn) stop();
    const hasReturned = isAtOwnAddress.value && !wasAtOwnAddress;
    if (wantedStream.value !== url || isUnreachable.value || hasReturned) stop();
  });

  let text = '';
  let kind: ApiEventKind | undefined;
  try {
    for (;;) {
      const silence = setTimeout(stop, SILENCE_MS);
      // A missing keep-alive is how an idle page notices that it is away, without polling.
      let stopExpecting = (): void => undefined;
      const due = setTimeout(() => (stopExpecting = connection.expectResponse()), KEEP_ALIVE_MS);
      const { done, value } = await reader.read().finally(() => {
        for (const timer of [silence, due]) clearTimeout(timer);
        stopExpecting();
      });
      if (done) return;

      // After a sleep, this may be old data from a network that the device has left.
      if (!connection.hasSlept) connection.hear();
      relay();

      const lines = (text + value).split('\n');
      text = lines.pop() ?? '';
      for (const line of lines) {
        // The session is the one thing that the page has to read before the stream, so the stream repeats it.
        if (line.startsWith(SESSION) && line !== SESSION + JSON.stringify(session.peek())) apply({ kind: 'network' });
        if (line.startsWith('event: ')) kind = KINDS.find((one) => line === `event: ${one}`);
        if (kind === undefined || !line.startsWith(DATA)) continue;
        publish(kind === 'userData' ? { ...(JSON.parse(line.slice(DATA.length)) as ApiEventData), kind } : { kind });
      }
    }
  } finally {
    end();
  }
}

/** Reloads everything whenever a condition becomes true again. */
function refreshOnReturn(condition: ReadonlySignal<boolean>): void {
  let wasMet = true;
  condition.subscribe((isMet) => {
    if (isMet && !wasMet) refresh();
    wasMet = isMet;
  });
}

/**
 * Starts watching the connection and the page's own computer, and follows the event stream for as long as the page is
 * open. When the stream ends, it is requested again, from another computer if necessary.
 */
export async function listen(): Promise<never> {
  isFirstStreamDue.value = true;
  void connection.watch();
  void watchOwnComputer(needsLogin);
  // The stream can outlive a short absence, during which views were answered from the downloads.
  refreshOnReturn(isConnected);
  // The session and the status describe the computer that answered, also in a tab that holds no stream.
  refreshOnReturn(isAtOwnAddress);
  // Reads that a new computer refused may succeed once another stands in for it, or its fetch pauses or ends.
  computed(() => standIn.value ?? joining.value?.isPaused).subscribe(() => hasRead && refresh());

  followOtherTabs();
  await playerTabChosen;

  for (;;) {
    const url = await nextStream();
    relay();
    const settle = (): void => void (isFirstStreamDue.value = false);
    setTimeout(settle, FIRST_STREAM_MS);
    const askedStandIn = standIn.peek();
    const answer = await fetchWithFailover(url, { isStream: true }).catch(() => undefined);
    if (answer?.ok && hasRead) refresh();
    settle();

    if (answer === undefined) relay('unreachable');
    else if (answer.status === FORBIDDEN) publish('forbidden');
    else if (answer.ok) {
      relay('connected');
      const since = performance.now();
      await follow(answer, url, askedStandIn).catch(() => undefined);
      const isOutdated = wantedStream.peek() !== url || standIn.peek() !== askedStandIn;
      if (isOutdated || performance.now() - since > PAUSE_MS) continue;
    }
    await (isConnected.peek() ? sleep(PAUSE_MS) : until(isConnected));
  }
}
