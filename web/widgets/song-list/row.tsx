// A row of a song list.
import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { splitTitle } from '../../../lib/music/works.ts';
import { IconButton } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { Icon } from '../../components/icon.tsx';
import { Highlighted } from '../../components/highlighted.tsx';
import { common, songList as words, songMenu } from '../../locales/texts.ts';
import { clock } from '../../locales/format.ts';
import { isHidden, recordingOf } from '../../state/library/marks.ts';
import { titleOf } from '../../components/names.ts';
import { current, isPlaying, state } from '../../state/player/now.ts';
import { toggle } from '../../state/player/player.ts';
import { type Keyboard, pressKey } from './keyboard.ts';
import { ArtistLinks } from './links.tsx';
import { type Picked } from './list.ts';
import { playRow } from './play-row.ts';
import { openRowMenu } from './menu.ts';
import { pointerHandlers } from './pointer.ts';
import './row.css';
import { LikeButton } from './like-button.tsx';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { isSongOutOfReach, SongMark } from '../../components/download-mark.tsx';
import { isStored } from '../../api/offline.ts';

const Bars = (): VNode => (
  <span class={`bars ${state.value === 'playing' ? '' : 'paused'}`} aria-hidden="true">
    <i />
    <i />
    <i />
  </span>
);

type RowProps<T> = Picked<T | undefined> & Keyboard<T> & { readonly isStop: boolean };

/** While its song loads, a reused row hides its cells instead of removing them, because they are slow to create. */
export function Row<T>({ item: loaded, index, isStop, ...keyboard }: RowProps<T>): VNode {
  const latest = useRef(loaded);
  const item = loaded ?? latest.current;
  latest.current = item;

  const place = { role: 'row', 'aria-rowindex': index + 1, 'aria-busy': loaded === undefined || undefined } as const;
  const skeleton = loaded === undefined && (
    <span role="gridcell" class="waiting later" style={{ width: `${30 + ((index * 17) % 40)}%` }} />
  );
  if (item === undefined) return <div {...place} class="song with-cover" children={skeleton} />;

  const { list, selection } = keyboard;
  const row = { item, index };
  const song = list.songOf(item);
  const missing = song ? undefined : list.missing?.(item);
  const title = song ? titleOf(song) : missing?.title || common.unknownTitle;
  const [work, name] = splitTitle({ ...song, title: list.shortTitle?.(item) || title });
  const marked = (text: string) => (list.marked === undefined ? text : <Highlighted text={text} words={list.marked} />);
  const durationMs = song?.durationMs ?? missing?.durationMs ?? 0;

  const isCurrent = list.isCurrent?.(item) ?? (song !== null && current.value?.id === song.id);
  const isSounding = isCurrent && isPlaying.value;
  const number = list.numberOf?.(item);
  const detail =
    missing?.detail ?? list.detail?.(item) ?? (song && number === undefined && <ArtistLinks song={song} />);

  const isOutOfReach = song !== null && isSongOutOfReach(song);
  const isAway = song === null || isOutOfReach || (song.machines === 0 && !isStored(song.id)) || isHidden(song);
  const look = [number === undefined && 'with-cover', isAway && 'away', isOutOfReach && 'not-downloaded'];

  const play = (): void => playRow(list, row);
  const pressButton = (): void => {
    if (selection.isByTouch.peek()) selection.toggle(list, row);
    else if (isCurrent) toggle();
    else play();
  };

  const attributes = loaded !== undefined && {
    class: `song ${look.filter(Boolean).join(' ')} ${list.classOf?.(item) ?? ''}`,
    tabIndex: isStop ? 0 : -1,
    'data-index': index,
    'aria-current': isCurrent || undefined,
    'aria-selected': selection.rows.value.has(list.keyOf(item)),
    onFocusIn: () => (selection.focused.value = index),
    onKeyDown: (event: KeyboardEvent) => pressKey(event, row, keyboard),
    ...pointerHandlers(row, { list, selection, title, play }),
  };

  return (
    <div {...place} class="song with-cover" {...attributes}>
      {skeleton}
      <span role="gridcell">
        <button
          type="button"
          class="song-play"
          disabled={song === null}
          aria-label={isSounding ? common.pause : songMenu.playNow(title)}
          // The second click of a double-click would pause again.
          onClick={({ detail: clicks }) => clicks < 2 && pressButton()}
        >
          {isCurrent ? (
            <Bars />
          ) : number === undefined ? (
            <Cover id={song?.cover} name={song?.album || title} pixels={96} />
          ) : (
            <span class="number" data-number={number || ''} />
          )}
          {song && <Icon name={isSounding ? 'pause' : 'play'} />}
        </button>
      </span>
      <div class="song-names cut">
        <span role="gridcell" class="song-title" dir="auto">
          {work && <span class="title-work cut">{marked(work)}</span>}
          {song && <SongMark song={song} />}
          {song?.explicit === 'explicit' && (
            <span class="explicit" role="img" aria-label={words.explicit} title={words.explicit} />
          )}
          {marked(name)}
        </span>
        {(detail || isOutOfReach) && (
          <span role="gridcell" class="song-detail soft small cut" dir="auto">
            {isOutOfReach && `${common.notDownloaded}${detail ? ' · ' : ''}`}
            {detail}
          </span>
        )}
      </div>
      {list.columns?.(item)}
      <span role="gridcell" class="line">
        {list.more?.(item)}
        {song && !song.isStation && (
          <LikeButton kind="songs" id={recordingOf(song)} label={words.like(title)} onSaved={list.onLike} />
        )}
      </span>
      <span role="gridcell" class="song-time number soft small">
        {durationMs > 0 ? clock(durationMs / 1000) : ''}
      </span>
      <span role="gridcell" class="song-actions">
        <IconButton
          icon="more"
          label={songMenu.moreAbout(title)}
          aria-haspopup="menu"
          onClick={(event) => openRowMenu(event, row, { list, selection, title })}
        />
        {list.onMove && !lacksComputer(list) && (
          <IconButton icon="grip" class="grip" label={words.move(title)} title={words.moveHow} />
        )}
      </span>
    </div>
  );
}
