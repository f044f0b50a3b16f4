// Plays a row of a list, or says why it can't be played.
import { isSongOutOfReach } from '../../components/download-mark.tsx';
import { showToast } from '../../components/toast.tsx';
import { common } from '../../locales/texts.ts';
import type { List, Picked } from './list.ts';

export function playRow<T>(list: List<T>, { item, index }: Picked<T>): void {
  const song = list.songOf(item);
  if (song === null) return;
  if (isSongOutOfReach(song)) showToast(common.notDownloadedMore);
  else list.onPlay(item, index);
}
