// Asks before music takes a speaker away from someone else, or from a party.
import type { QueueJson } from '../../../lib/api/playback.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { isConnected } from '../../api/connection.ts';
import { device } from '../../api/this-device.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import { openSheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { isAtParty, isInParty } from './party.ts';
import { isPlaying } from './now.ts';
import { isMine, isSame, queues, shown } from './shared-queue.ts';

const sheet = lazyModule(() => import('./takeover-sheet.tsx'));

export interface Takeover {
  readonly devices: readonly string[];
  /** The songs that the listener picked, which a party could play instead. */
  readonly requested?: readonly SongJson[];
  /** True if the music that this page shows is moving, rather than being replaced. */
  readonly isMove?: boolean;
}

/** The list of queues lags behind a press of Play on this page, so the player's own state counts too. */
const isAudible = (queue: QueueJson): boolean => queue.playing || (isSame(queue, shown.peek()) && isPlaying.peek());

function interrupted({ devices, isMove = false }: Takeover): QueueJson | undefined {
  const others = queues.peek().filter((queue) => isAudible(queue) && !isMine(queue));
  return others.find((queue) => {
    if (isMove && isSame(queue, shown.peek())) return false;
    // Anyone may stop listening along on their own device, unless it is the one that plays the party.
    const isOnlyOne = queue.devices.length === 1 && isAtParty.peek();
    return queue.devices.some((id) => devices.includes(id) && (id !== device || isOnlyOne));
  });
}

/** Calls `play` at once if that disturbs nobody, and otherwise only if the listener confirms. */
export function unlessInUse(takeover: Takeover, play: () => void): void {
  const queue = isConnected.peek() ? interrupted(takeover) : undefined;
  const requested = isInParty() ? takeover.requested : undefined;
  if (queue === undefined && requested === undefined) return play();
  const devices = queue?.devices.filter((id) => takeover.devices.includes(id)) ?? [];
  sheet().then(({ takeoverSheet }) => openSheet(takeoverSheet({ queue, devices, requested, play })), showError);
}
