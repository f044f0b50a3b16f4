// Which songs can play right now. Without a computer, those are the ones that this browser has stored.
import type { SongJson } from '../../../lib/api/songs.ts';
import { type EntryId, type EntryList, shuffle } from '../../../lib/music/queue-edits.ts';
import { playableIn } from '../../../lib/playback/next.ts';
import { isConnected } from '../../api/connection.ts';
import { downloaded, isStored } from '../../api/offline.ts';
import { showToast } from '../../components/toast.tsx';
import { common } from '../../locales/texts.ts';
import { isHidden, isLeftOutOfShuffle } from './hidden-songs.ts';
import { isAudiobook } from './bookmarks.ts';
import { isTurnedOff } from './explicit.ts';
import type { Entry } from './queue.ts';
import { isMine, shown } from './shared-queue.ts';

export const canPlay = (song: SongJson): boolean => isConnected.value || isStored(song.id);

export const hasDownloads = (): boolean => downloaded.value.songs.size > 0;

/** A browser without downloads has nothing better to play, so its queue waits for a computer instead of skipping. */
export const isSkipped = (song: SongJson): boolean => !canPlay(song) && hasDownloads();

export const isHiddenEntry = ({ song }: Entry): boolean => isMine(shown.peek()) && isHidden(song);

/** The entries of the shown queue that a peer would skip, because the listener has hidden their songs. */
export function hiddenEntriesIn(list: EntryList<Entry>): ReadonlySet<EntryId> {
  const plays = playableIn(list, { isHidden: isHiddenEntry });
  return new Set(list.entries.flatMap((entry) => (plays(entry) ? [] : entry.id)));
}

export const sayNotDownloaded = (): void => showToast(common.notDownloadedMore);

/** The downloads that a shuffle of the library may play, in random order. */
export const shuffledDownloads = (): SongJson[] =>
  shuffle(
    [...downloaded.peek().songs.values()].filter(
      (song) => !isHidden(song) && !isAudiobook(song) && !isTurnedOff(song) && !isLeftOutOfShuffle(song.id),
    ),
  );
