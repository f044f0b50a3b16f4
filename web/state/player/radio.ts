// Starts a radio and passes on the listener's feedback. The peers choose its songs (peer/playback/more-songs.ts).
import type { SongJson } from '../../../lib/api/songs.ts';
import { QUEUE_RADIO_SEEDS_MAX } from '../../../lib/limits.ts';
import { navigate } from '../../components/navigate.ts';
import { showToast } from '../../components/toast.tsx';
import { common, radio as words } from '../../locales/texts.ts';
import { removeEntries } from './edit-queue.ts';
import { queueSync } from './moves.ts';
import { current, isPlaying, queue } from './now.ts';
import { withShortHref, next, playEndless, type SourceUpdate, toggle } from './player.ts';
import { currentOf, type Entry } from './queue.ts';
import { isMine, shown } from './shared-queue.ts';

export interface RadioSeed {
  /** Ids of songs, albums, artists and genres, or "pl-" with the id of a playlist. */
  readonly from: readonly string[];
  readonly name: string;
}

/** The address includes the radio's name, for listeners who return to its page while other music is playing. */
const hrefOf = ({ from: [id], name }: RadioSeed): string => `/radio/${id}?${new URLSearchParams({ name })}`;

const sourceOf = (beginning: RadioSeed): SourceUpdate => ({
  name: words.radioOf(beginning.name),
  href: hrefOf(beginning),
  radio: beginning.from.slice(0, QUEUE_RADIO_SEEDS_MAX),
});

/** Plays an endless mix of songs that go with something, and shows the page about it. */
export const startRadio = (beginning: RadioSeed): void =>
  playEndless(sourceOf(beginning), () => navigate(hrefOf(beginning)));

/** Starts a radio from one song. If that is the listener's current song, it plays on without restarting. */
export async function startSongRadio(song: SongJson): Promise<void> {
  const beginning = { from: [song.id], name: song.title || common.unknownTitle };
  if (current.peek()?.id !== song.id || !isMine(shown.peek())) return startRadio(beginning);
  if (!isPlaying.peek()) toggle();
  const isAccepted = await queueSync.update({
    clear: true,
    keepAdded: true,
    source: withShortHref(sourceOf(beginning)),
  });
  await queueSync.fetchShown();
  if (isAccepted) navigate(hrefOf(beginning));
}

/** Has the upcoming songs chosen again, for example after a like. @param far from 0, close to the seeds, to 100 */
export const chooseAgain = (far?: number): void => void queueSync.update({ radio: { far } });

/** Plays fewer songs like this one, and not this one. */
export function playLessLike({ id, song }: Entry): void {
  if (currentOf(queue.peek())?.id === id) next();
  else if (removeEntries([id])) showToast(words.lessLike(song.title || common.unknownTitle));
  void queueSync.update({ radio: { skip: song.id } });
}
