// One song in the long table. A press plays it; Ctrl, Shift or a long press selects it.
import { artistOf, titleOf } from '../library/song-names.ts';
import { Bars } from '../library/song-row.tsx';
import { songKeys, songMenuOf } from '../library/song-menu.ts';
import { songMenu } from '../library/words.ts';
import { IconButton } from '../components/controls.tsx';
import { Icon } from '../components/icon.tsx';
import { openMenu } from '../components/menu.tsx';
import { Panes } from '../components/panes.tsx';
import { current } from '../player/now.ts';
import { toggle } from '../player/player.ts';
import { clock, day, number } from '../i18n/language.ts';
import {
  clearSelection,
  type ListedSong,
  selected,
  selectedSongs,
  selectFrom,
  selectTo,
  toggleSelected,
} from './list.ts';

interface TableRowProps {
  /** Undefined until it has come. */
  readonly song: ListedSong | undefined;
  readonly index: number;
  /** Whether the Tab key stops here. The table is one stop. */
  readonly isStop: boolean;
  readonly onFocus: () => void;
  readonly onPlay: () => void;
}

const hasFinger = (): boolean => matchMedia('(pointer: coarse)').matches;

/** Songs that an action on this row is meant for: all selected ones, if it is one of them. */
const meant = (song: ListedSong): readonly ListedSong[] =>
  selected.value.has(song.id) ? selectedSongs.value : [song];

type Pressed = Pick<TableRowProps, 'onPlay'> & { readonly song: ListedSong };

function press(event: KeyboardEvent, { song, onPlay }: Pressed): void {
  const row = event.currentTarget as HTMLElement;
  if (event.key === 'Escape') return clearSelection();
  if (event.shiftKey && selected.value.size === 0) selectFrom(Number(row.getAttribute('aria-rowindex')) - 1);
  const next = { ArrowDown: row.nextElementSibling, ArrowUp: row.previousElementSibling }[event.key];
  if (next instanceof HTMLElement) {
    event.preventDefault();
    event.stopPropagation();
    next.focus();
    if (event.shiftKey) void selectTo(Number(next.getAttribute('aria-rowindex')) - 1);
  } else if (event.key === 'Enter') {
    event.preventDefault();
    onPlay();
  } else songKeys(event, meant(song));
}

const Waiting = ({ index }: { readonly index: number }) => (
  <div class="table-row" role="row" aria-rowindex={index + 1} aria-busy="true">
    <span />
    {[55 + ((index * 17) % 40), 60, 50].map((width) => (
      <span key={width} class="waiting" style={{ width: `${width}%` }} />
    ))}
  </div>
);

export function TableRow({ song, index, isStop, onFocus, onPlay }: TableRowProps) {
  if (song === undefined) return <Waiting index={index} />;
  const isCurrent = current.value?.id === song.id;
  const isSelected = selected.value.has(song.id);
  const act = (event: MouseEvent): void => {
    if (!event.shiftKey) selectFrom(index);
    if (event.shiftKey) void selectTo(index);
    // While some are selected on a phone, a press selects more.
    else if (event.ctrlKey || event.metaKey || (selected.value.size > 0 && hasFinger())) toggleSelected(index, song);
    else if (isCurrent) toggle();
    else onPlay();
  };
  const openSongMenu = (event: MouseEvent): void => openMenu(event, titleOf(song), songMenuOf(meant(song)));
  /** The right button of a mouse opens the menu. A long press of a finger arrives here too, and selects. */
  const choose = (event: MouseEvent): void => {
    if (!hasFinger()) return openSongMenu(event);
    event.preventDefault();
    toggleSelected(index, song);
  };
  return (
    <div
      class="table-row"
      role="row"
      tabIndex={isStop ? 0 : -1}
      aria-rowindex={index + 1}
      aria-selected={isSelected}
      aria-current={isCurrent ? 'true' : undefined}
      onClick={act}
      onFocus={onFocus}
      onContextMenu={choose}
      onKeyDown={(event) => press(event, { song, onPlay })}
    >
      <span role="gridcell">{isSelected ? <Icon name="check" /> : isCurrent ? <Bars /> : <Icon name="play" />}</span>
      <span role="gridcell" class="cut" dir="auto">
        {titleOf(song)}
      </span>
      <span role="gridcell" class="cut" dir="auto">
        {artistOf(song)}
      </span>
      <span role="gridcell" class="cut" dir="auto">
        {song.album}
      </span>
      <span role="gridcell">{song.addedAtMs ? day(song.addedAtMs) : ''}</span>
      <span role="gridcell">{song.plays > 0 ? number(song.plays) : ''}</span>
      <span role="gridcell">{song.durationMs > 0 ? clock(song.durationMs / 1000) : ''}</span>
      <span role="gridcell">
        <Panes computers={song.machines ?? song.providers.length} />
      </span>
      <span role="gridcell">
        <IconButton
          icon="more"
          label={songMenu.moreAbout(titleOf(song))}
          aria-haspopup="menu"
          tabIndex={-1}
          onClick={openSongMenu}
        />
      </span>
    </div>
  );
}
