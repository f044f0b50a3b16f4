// A list of songs that the page has in full. Playing one queues them all.
import { signal } from '@preact/signals';
import type { ComponentChildren, VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { SongJson } from '../../../lib/api/songs.ts';
import { PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import { playSongs } from '../../state/player/player.ts';
import type { Source } from '../../state/player/queue.ts';
import { AlbumCell } from './links.tsx';
import type { List } from './list.ts';
import { SongGrid } from './song-grid.tsx';
import { ColumnHeads } from './column-heads.tsx';

/** A longer list draws only the rows that are on the screen. */
const SHORT_MAX = 150;

function playFrom<T extends SongJson>(songs: readonly T[], song: T, source: Source): void {
  const at = songs.indexOf(song);
  const first = Math.max(0, Math.min(at, songs.length - PLAYLIST_ITEMS_MAX));
  playSongs(songs.slice(first, first + PLAYLIST_ITEMS_MAX), { at: at - first, source });
}

interface SongListProps<T extends SongJson> {
  readonly songs: readonly T[];
  /** The songs to queue, if the page has more than it lists. */
  readonly queue?: readonly T[];
  /** Plays a song in another list than this one. @returns undefined to play it in this one */
  readonly playElsewhere?: (song: T) => Promise<void> | undefined;
  readonly source: Source;
  /** The second line of a row. Default: the artists, in rows with a cover. */
  readonly detail?: (song: T) => ComponentChildren;
  /** Whether rows begin with the track number instead of a cover. */
  readonly isNumbered?: boolean;
  readonly hasHeadings?: boolean;
  readonly heading?: (song: T, index: number) => ComponentChildren;
  readonly shortTitle?: (song: T) => string | undefined;
  /** Words to highlight in the titles. */
  readonly marked?: string;
  /** Content in front of the duration. */
  readonly more?: (song: T) => ComponentChildren;
  /** A class that lays the rows out in columns. */
  readonly columns?: string;
}

interface Listed<T> {
  readonly song: T;
  /** A history may list a song several times. */
  readonly key: string;
}

export function SongList<T extends SongJson>(props: SongListProps<T>): VNode {
  const { songs, queue = songs, source, detail, isNumbered = false, heading, marked, more, columns } = props;
  const { playElsewhere, shortTitle } = props;
  const items = useMemo((): List<Listed<T>>['items'] => {
    const all = songs.map((song, index) => ({ song, key: `${index} ${song.id}` }));
    if (all.length <= SHORT_MAX || heading) return all;
    const between = async (first: number, last: number): Promise<Listed<T>[]> => all.slice(first, last + 1);
    return { total: signal(all.length), version: signal(0), at: (index) => all[index], want: () => undefined, between };
  }, [songs]);
  const hasAlbums = !isNumbered && [detail, marked, more, columns].every((option) => option === undefined);
  const list: List<Listed<T>> = {
    items,
    label: source.name,
    marked,
    keyOf: ({ key }) => key,
    songOf: ({ song }) => song,
    onPlay: ({ song }) => void (playElsewhere?.(song) ?? playFrom(queue, song, source)),
    detail: ({ song }) => detail?.(song),
    more: ({ song }) => more?.(song),
    heading: ({ song }, index) => heading?.(song, index),
    shortTitle: ({ song }) => shortTitle?.(song),
    ...(isNumbered && { numberOf: ({ song }) => song.shownTrack ?? song.track }),
    ...(hasAlbums && { columns: ({ song }) => <AlbumCell song={song} /> }),
  };
  const head = props.hasHeadings && <ColumnHeads isNumbered={isNumbered} hasAlbums={hasAlbums} />;
  return <SongGrid list={list} head={head} class={hasAlbums ? 'with-albums' : columns} />;
}
