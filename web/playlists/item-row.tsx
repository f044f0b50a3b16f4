// One song of a playlist: with a handle to move it, and the person who added it.
import type { TargetedPointerEvent } from 'preact';
import type { ItemJson } from '../../lib/api/playlists.ts';
import { artistOf, titleOf } from '../library/song-names.ts';
import { Bars, lineOf } from '../library/song-row.tsx';
import { isHidden, isLoved, recordingOf } from '../library/marks.ts';
import { IconButton } from '../components/controls.tsx';
import { Cover } from '../components/cover.tsx';
import { Icon } from '../components/icon.tsx';
import { hueOf } from '../components/hue.ts';
import { type MenuItem, openMenu } from '../components/menu.tsx';
import { Person } from '../components/person.tsx';
import { current, isPlaying } from '../player/now.ts';
import { toggle } from '../player/player.ts';
import { common } from '../i18n/common.ts';
import { clock } from '../i18n/language.ts';
import { playlists as words } from './words.ts';

interface ItemRowProps {
  readonly item: ItemJson;
  readonly index: number;
  /** Whether the keyboard reaches this row. A list is one stop. */
  readonly isStop: boolean;
  /** Whether somebody holds it with the mouse or a finger. */
  readonly isHeld?: boolean;
  readonly isSelected?: boolean;
  /** Whether several people fill this playlist. Each song then shows who added it. */
  readonly isShared?: boolean;
  /** Whether somebody else has just put it in. */
  readonly isFresh?: boolean;
  readonly onPlay: () => void;
  /** Actions for the song, and for all that are selected with it. */
  readonly menu: () => readonly MenuItem[];
  /** Missing: the list keeps its order by itself. */
  readonly onGrip?: ((event: TargetedPointerEvent<HTMLElement>) => void) | undefined;
}

export const nameOfItem = ({ song, missing, called = missing }: ItemJson): string =>
  song ? titleOf(song) : called?.title || common.unknownTitle;

export function ItemRow({
  item,
  index,
  isStop,
  isHeld = false,
  isSelected = false,
  isFresh = false,
  isShared = false,
  onPlay,
  menu,
  onGrip,
}: ItemRowProps) {
  const { song, missing, called = missing, addedBy } = item;
  const name = nameOfItem(item);
  const isCurrent = song !== null && current.value?.id === song.id;
  const isSounding = isCurrent && isPlaying.value;
  const length = song?.durationMs ?? called?.durationMs ?? 0;
  const tabIndex = isStop ? 0 : -1;
  const act = isCurrent ? toggle : onPlay;
  const isAway = !song?.machines || isHidden(song);
  const states = { movable: onGrip !== undefined, away: isAway, held: isHeld, fresh: isFresh };
  const looks = Object.entries(states)
    .flatMap(([name, isSo]) => (isSo ? name : []))
    .join(' ');
  const open = (event: MouseEvent): void => openMenu(event, name, menu());
  return (
    <div
      role="row"
      class={`song with-cover item ${looks}`}
      aria-rowindex={index + 1}
      aria-current={isCurrent ? 'true' : undefined}
      aria-selected={isSelected}
      tabIndex={tabIndex}
      data-item={item.id}
      style={{ ...lineOf(length, isCurrent), '--hue': hueOf(addedBy ?? '') }}
      onContextMenu={open}
    >
      {onGrip && (
        <span role="gridcell">
          <button
            type="button"
            class="grip"
            tabIndex={tabIndex}
            aria-label={words.move(name)}
            title={words.moveHow}
            onPointerDown={onGrip}
          >
            <Icon name="grip" />
          </button>
        </span>
      )}
      <span role="gridcell">
        <button
          type="button"
          class="song-play"
          tabIndex={tabIndex}
          disabled={song === null}
          aria-label={isSounding ? common.pause : words.playSong(name)}
          onClick={act}
        >
          {isCurrent ? <Bars /> : <Cover id={song?.cover} name={song?.album || name} pixels={96} />}
          {song && <Icon name={isSounding ? 'pause' : 'play'} />}
        </button>
      </span>
      <div role="gridcell" class="song-names cut" onClick={song ? act : undefined}>
        <span class="song-title" dir="auto">
          {name}
        </span>
        <span class="soft small cut" dir="auto">
          {song ? artistOf(song) : words.nobodyHas(called?.artist)}
        </span>
      </div>
      <span role="gridcell" class="line">
        {song && isLoved(recordingOf(song)) && (
          <span class="song-loved" role="img" aria-label={common.loved}>
            <Icon name="heart" />
          </span>
        )}
        {isShared && addedBy != null && <Person name={addedBy} />}
      </span>
      <span role="gridcell" class="number soft small">
        {length > 0 ? clock(length / 1000) : ''}
      </span>
      <span role="gridcell">
        <IconButton icon="more" tabIndex={tabIndex} label={words.moreAbout(name)} aria-haspopup="menu" onClick={open} />
      </span>
    </div>
  );
}

/** A row whose song has not come yet. */
export const WaitingRow = ({ index }: { readonly index: number }) => (
  <div role="row" class="song with-cover item" aria-rowindex={index + 1} aria-busy="true">
    <span role="gridcell" class="cover waiting later" />
    <span role="gridcell" class="waiting later waiting-name" />
  </div>
);
