// The songs of a playlist.
import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { ItemJson, PlaylistJson } from '../../../lib/api/playlists.ts';
import { profile } from '../../api/session.ts';
import { withQuery } from '../../components/navigate.ts';
import { Person } from '../../components/person.tsx';
import { holdTap } from '../../components/taps.ts';
import { showToast, showError } from '../../components/toast.tsx';
import { playlists as words, wishlist } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { titleOf } from '../../components/names.ts';
import { isDownloaded } from '../../state/playlists/playlist-songs.ts';
import { AlbumCell } from '../../widgets/song-list/links.tsx';
import type { List, LongItems, Move } from '../../widgets/song-list/list.ts';
import { SongGrid } from '../../widgets/song-list/song-grid.tsx';
import './item-list.css';
import type { OpenPlaylist } from './use-playlist.ts';
import { playPlaylist } from './play.ts';
import { ColumnHeads } from '../../widgets/song-list/column-heads.tsx';
import { day } from '../../locales/format.ts';

/** Moves in quick succession are undone together. */
const MOVES_MS = 6_000;
let recent: { moves: readonly Move<ItemJson>[]; atMs: number } = { moves: [], atMs: 0 };

const nameOf = ({ song, missing, called = missing }: ItemJson): string =>
  song ? titleOf(song) : called?.title || common.unknownTitle;

const describe = ([first, ...others]: readonly ItemJson[]): string =>
  first && others.length === 0 ? nameOf(first) : common.songs(others.length + 1);

function move(playlist: OpenPlaylist, moves: readonly Move<ItemJson>[]): void {
  if (moves.length === 0) return;
  const isRepeat = recent.moves.at(-1)?.item.id === moves.at(-1)?.item.id && performance.now() - recent.atMs < MOVES_MS;
  const all = [...(isRepeat ? recent.moves : []), ...moves];
  recent = { moves: all, atMs: performance.now() };
  for (const { item, to } of moves) playlist.move(item.id, to).catch(showError);
  const undo = async (): Promise<void> => {
    recent = { moves: [], atMs: 0 };
    await Promise.all([...all].reverse().map(({ item, from }) => playlist.move(item.id, from)));
  };
  const place = Math.min(...moves.map(({ to }) => to)) + 1;
  showToast(words.moved(describe(moves.map(({ item }) => item)), place), undo);
}

function remove(playlist: OpenPlaylist, items: readonly ItemJson[]): void {
  const { saved, undo } = playlist.takeOut(items);
  showToast(words.tookOut(describe(items)), undo);
  holdTap(saved.catch(showError));
}

const itemsOf = (playlist: OpenPlaylist): LongItems<ItemJson> => ({
  total: playlist.total,
  version: playlist.version,
  at: (index) => playlist.at(index),
  want: (first, last) => playlist.want(first, last),
  between: (first, last) => playlist.slice(first, last),
  indexOf: (key) => playlist.indexOf(key),
});

/** The wishlist may spell a name without its guests and notes, so the link searches for the part before them. */
const beginningOf = (name: string): string => name.replace(/(.)([,;/([]| (-|&|feat\.?|ft\.?|featuring) ).*/i, '$1');

function WishlistLink({ artist, title }: NonNullable<ItemJson['called']>): VNode {
  const q = `${beginningOf(artist)} ${beginningOf(title)}`;
  return (
    <>
      <a class="link" href={withQuery('/wishlist', { q })} draggable={false}>
        {wishlist.title}
      </a>
      {` · ${artist}`}
    </>
  );
}

interface ItemListProps {
  readonly playlist: OpenPlaylist;
  readonly about: PlaylistJson;
  readonly canEdit: boolean;
}

export function ItemList({ playlist, about, canEdit }: ItemListProps): VNode {
  const isMine = about.owner === profile.value;
  const isShared = (about.editors ?? []).length > 0;
  // Nobody adds the songs of a smart playlist, so they have no date.
  const hasDates = about.rules === undefined;
  const list: List<ItemJson> = {
    items: useMemo(() => itemsOf(playlist), [playlist]),
    label: words.songsInOrder,
    keyOf: ({ id }) => id,
    songOf: ({ song }) => song,
    missing: ({ missing, called }) => ({
      title: (called ?? missing)?.title ?? '',
      // A wishlist has the imported songs of its owner's playlists only.
      detail: called?.artist && isMine ? <WishlistLink {...called} /> : words.nobodyHas((called ?? missing)?.artist),
      durationMs: (called ?? missing)?.durationMs ?? 0,
    }),
    columns: ({ song, called, addedAtMs }) => (
      <>
        <AlbumCell song={song} name={called?.album} />
        {hasDates && (
          <span role="gridcell" class="song-date soft small cut">
            {addedAtMs ? day(addedAtMs) : ''}
          </span>
        )}
      </>
    ),
    more: ({ addedBy }) => isShared && addedBy != null && <Person name={addedBy} />,
    classOf: ({ id }) => (playlist.fresh.value.has(id) ? 'item fresh' : 'item'),
    onPlay: (_item, at) => void playPlaylist(about, { at }).catch(showError),
    onMove: canEdit && playlist.isReorderable.value ? (moves) => move(playlist, moves) : undefined,
    remove: canEdit
      ? { label: words.takeOut, worksOffline: isDownloaded(about), act: (items) => remove(playlist, items) }
      : undefined,
  };
  return (
    <SongGrid
      list={list}
      class={`item-list with-albums ${hasDates ? 'with-dates' : ''}`}
      head={<ColumnHeads hasAlbums hasDates={hasDates} />}
    />
  );
}
