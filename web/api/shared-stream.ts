// Lets the tabs of a browser share one event stream, because together they get only six connections to a computer.
// The player tab holds the stream and relays it. If it goes quiet, a visible tab takes over. Web Locks would be simpler,
// but they need HTTPS.
import { computed, signal } from '@preact/signals';
import type { ApiEvent } from '../../lib/api/events.ts';
import { isPlayerTab } from './this-device.ts';
import { isVisible } from './visibility.ts';

/** An event, or the result of an attempt to connect. */
export type StreamUpdate = ApiEvent | 'connected' | 'forbidden' | 'unreachable';

type Message =
  | { readonly kind: 'holding'; readonly rank: number; readonly update: StreamUpdate | undefined }
  | { readonly kind: 'released' | 'who' };

/** A holder reports at least every 5 s, when the peer sends its keep-alive. A frozen or crashed tab doesn't. */
const HOLDER_SILENCE_MS = 12_000;
/** Time for the holder to answer a new tab, or for the next player tab to take over. */
const HANDOVER_MS = 300;

const tabs = new BroadcastChannel('events');
const post = (message: Message): void => tabs.postMessage(message);

const tieBreaker = Math.random();
/** If two tabs hold a stream, the one with the lower rank lets go. */
const rank = (): number => Number(isPlayerTab.peek()) + tieBreaker;

/** Whether this tab needs events. A hidden tab doesn't, unless it is the player, which others may control. */
export const needsEvents = computed(() => isVisible.value || isPlayerTab.value);

const isHeldElsewhere = signal(true);
let isHolding = false;
let expiry: ReturnType<typeof setTimeout> | undefined;

/** The player tab always holds a stream, because the peer lists it as a device for as long as it is connected. */
export const shouldHold = computed(() => isPlayerTab.value || (isVisible.value && !isHeldElsewhere.value));

function takeOverAfter(delayMs: number): void {
  clearTimeout(expiry);
  // The random part keeps the tabs from all connecting at once.
  expiry = setTimeout(() => (isHeldElsewhere.value = false), delayMs + tieBreaker * HANDOVER_MS);
}

/** Tells the other tabs that this one holds the stream, and passes on an update if there is one. */
export function relay(update?: StreamUpdate): void {
  isHolding = true;
  post({ kind: 'holding', rank: rank(), update });
}

export function release(): void {
  if (isHolding) post({ kind: 'released' });
  isHolding = false;
}

/** Starts receiving what other tabs relay. */
export function receiveRelayed(receive: (update: StreamUpdate) => void): void {
  tabs.onmessage = ({ data }: MessageEvent<Message>) => {
    if (data.kind !== 'holding') {
      if (isHolding) relay();
      else if (data.kind === 'released') takeOverAfter(HANDOVER_MS);
    } else if (!isHolding || data.rank > rank()) {
      isHeldElsewhere.value = true;
      takeOverAfter(HOLDER_SILENCE_MS);
      if (data.update !== undefined && !isHolding) receive(data.update);
    }
  };
  addEventListener('pagehide', release);
  takeOverAfter(HANDOVER_MS);
  post({ kind: 'who' });
}
