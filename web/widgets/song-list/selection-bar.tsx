// Actions for the selected songs, at the foot of the list.
import type { VNode } from 'preact';
import { isGuest } from '../../api/session.ts';
import { isLiked, setLiked, recordingOf } from '../../state/library/marks.ts';
import { addToPlaylist, playNext } from './song-menu.ts';
import { Button, IconButton } from '../../components/controls.tsx';
import { CloseOnBack } from '../../components/close-on-back.ts';
import { openMenu } from '../../components/menu.tsx';
import { playSongs } from '../../state/player/player.ts';
import { common, songList as words, songMenu } from '../../locales/texts.ts';
import { type List, songsOf } from './list.ts';
import { menuOf } from './menu.ts';
import type { Selection } from './selection.ts';
import './selection-bar.css';

/** A click selects one song all the time, so the bar waits for a second one. */
export function SelectionBar<T>({
  list,
  selection,
}: {
  readonly list: List<T>;
  readonly selection: Selection<T>;
}): VNode | null {
  const picked = selection.all(list);
  if (picked.length < (selection.isByTouch.value ? 1 : 2)) return null;
  const songs = songsOf(list, picked);
  const count = common.songs(picked.length);
  const ids = songs.map(recordingOf);
  const areLoved = ids.every(isLiked);
  return (
    <div class="selection night" role="toolbar" aria-label={words.withSelected(count)}>
      {selection.isByTouch.value && <CloseOnBack close={() => selection.clear()} />}
      <b>
        {count}
        <span class="wide">, {common.length(songs.reduce((sum, { durationMs }) => sum + durationMs, 0))}</span>
      </b>
      <Button icon="play" aria-label={common.play} onClick={() => playSongs(songs)}>
        <span>{common.play}</span>
      </Button>
      <Button icon="playNext" aria-label={songMenu.playNext} onClick={() => playNext(songs)}>
        <span>{songMenu.playNext}</span>
      </Button>
      {!isGuest.value && (
        <>
          <Button
            icon="list"
            aria-label={songMenu.addToPlaylist}
            onClick={() => void addToPlaylist(songs).then(() => selection.clear())}
          >
            <span>{songMenu.addToPlaylist}</span>
          </Button>
          <IconButton
            icon="heart"
            class="love"
            label={common.love}
            aria-pressed={areLoved}
            onClick={() => void setLiked('songs', ids, !areLoved)}
          />
        </>
      )}
      <IconButton
        icon="more"
        label={common.more}
        aria-haspopup="menu"
        onClick={(event) => openMenu(event, count, menuOf(list, picked))}
      />
      <IconButton icon="close" label={words.clear} onClick={() => selection.clear()} />
    </div>
  );
}
