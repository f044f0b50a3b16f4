// Songs below each other. A press plays the list from there on.
import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import type { SongJson } from '../../lib/api/songs.ts';
import { useRowKeys } from '../components/row-keys.ts';
import { playSongs } from '../player/player.ts';
import type { Source } from '../player/queue.ts';
import { withoutHidden } from './marks.ts';
import { SongRow } from './song-row.tsx';

/** Plays a list from one of its songs on. Hidden songs are left out, unless somebody pressed one. */
function playFrom<T extends SongJson>(songs: readonly T[], song: T, source: Source): void {
  const wanted = new Set<SongJson>(withoutHidden(songs));
  const playable = songs.filter((one) => one === song || wanted.has(one));
  playSongs(playable, { at: playable.indexOf(song), source });
}

interface SongListProps<T extends SongJson> {
  readonly songs: readonly T[];
  /** Songs that play when one is pressed, if the page has more than this list. */
  readonly queue?: readonly T[];
  readonly source: Source;
  /** Second line of a row. Default: the artist, in rows with a cover. */
  readonly detail?: (song: T) => string | undefined;
  /** Whether rows begin with the number of the track instead of a cover. */
  readonly isNumbered?: boolean;
  /** Words to mark in the titles. */
  readonly marked?: string;
  /** Content in front of the time. */
  readonly more?: (song: T) => ComponentChildren;
  /** For a list in columns, which its style sheet makes. */
  readonly columns?: string;
}

export function SongList<T extends SongJson>(props: SongListProps<T>) {
  const { songs, queue = songs, source, detail, isNumbered = false, marked, more, columns } = props;
  const list = useRef<HTMLOListElement>(null);
  useRowKeys(list, columns !== undefined);
  return (
    <ol ref={list} class={columns}>
      {songs.map((song) => (
        <SongRow
          key={song.id}
          song={song}
          marked={marked}
          number={isNumbered ? song.track : undefined}
          detail={detail?.(song)}
          onPlay={() => playFrom(queue, song, source)}
        >
          {more?.(song)}
        </SongRow>
      ))}
    </ol>
  );
}
