// A list of songs that is fetched as it scrolls. Playing one queues the others.
import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { SongJson } from '../../../lib/api/songs.ts';
import { PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import { LoadError } from '../../components/empty-state.tsx';
import type { Pages } from '../../components/lists/pages.ts';
import { usePages } from '../../components/lists/use-pages.ts';
import type { LoadSongs } from '../../state/library/paged-songs.ts';
import { playSongs } from '../../state/player/player.ts';
import type { Source } from '../../state/player/queue.ts';
import { AlbumCell } from './links.tsx';
import { type List, longItemsOf } from './list.ts';
import { SongGrid } from './song-grid.tsx';

/** A queue begins with up to this many songs on either side of the chosen one. The later ones follow as ids. */
const NEIGHBOURS_MAX = 500;

interface Listed {
  readonly song: SongJson;
  /** A folder may have several files of one song. */
  readonly key: string;
}

/** Starts at once with the neighbours that have been fetched. */
function playFrom(pages: Pages<Listed>, index: number, source: Source): void {
  let first = index;
  let end = index + 1;
  while (index - first < NEIGHBOURS_MAX && pages.at(first - 1)) first -= 1;
  while (end - index < NEIGHBOURS_MAX && pages.at(end)) end += 1;

  const songs = Array.from({ length: end - first }, (_, i) => (pages.at(first + i) as Listed).song);
  const rest = async () => (await pages.slice(end, PLAYLIST_ITEMS_MAX - songs.length)).map(({ song }) => song.id);
  playSongs(songs, { at: index - first, source, ...(end < pages.total.peek() && { rest }) });
}

interface PagedSongListProps {
  /** Tells this list from all others. */
  readonly question: string;
  readonly load: LoadSongs;
  readonly source: Source;
}

export function PagedSongList({ question, load, source }: PagedSongListProps): VNode {
  const pages = usePages<Listed>(question, async (offset, limit) => {
    const { total, songs } = await load({ offset, limit });
    return { total, items: songs.map((song, i) => ({ song, key: `${offset + i} ${song.id}` })) };
  });
  const list: List<Listed> = {
    items: useMemo(() => longItemsOf(pages), [pages]),
    label: source.name,
    keyOf: ({ key }) => key,
    songOf: ({ song }) => song,
    onPlay: (_item, index) => playFrom(pages, index, source),
    columns: ({ song }) => <AlbumCell song={song} />,
  };

  const error = pages.isWaiting ? pages.error.value : undefined;
  return error ? <LoadError error={error} /> : <SongGrid list={list} class="with-albums" />;
}
