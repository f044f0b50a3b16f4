// Takes music from one device to another, and listens along.
import type { QueueJson } from '../../../lib/api/playback.ts';
import { device } from '../../api/this-device.ts';
import { queueSync } from './moves.ts';
import { isPlaying } from './now.ts';
import { seek, transferPlayback, toggle } from './player.ts';

/** Takes the music of another device to this one. It goes on at the same second.
 *  @param start.seconds of the song. Default: where the music is */
export async function playHere(queue: QueueJson, { seconds }: { readonly seconds?: number } = {}): Promise<void> {
  await queueSync.control(queue);
  transferPlayback([device]);
  if (seconds !== undefined) seek(seconds);
  if (!isPlaying.peek()) toggle();
}

/** Plays here what another device plays, and both go on together. */
export async function listenAlong(queue: QueueJson): Promise<void> {
  await queueSync.control(queue);
  transferPlayback([...queue.devices.filter((one) => one !== device), device]);
}
