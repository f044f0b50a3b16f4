// How a playlist is sorted and filtered on its page. The server applies the view, so long playlists stay paged.
import type { PlaylistJson, PlaylistSort } from '../../../lib/api/playlists.ts';
import { store, storedJson } from '../../api/stored.ts';

/** The default view is empty. */
export interface View {
  readonly sort?: PlaylistSort | undefined;
  readonly descending?: true | undefined;
  readonly q?: string | undefined;
  readonly inLibrary?: true | undefined;
}

/** A playlist as its page shows it. Playback follows `view`, which has `matching` items if it filters. */
export interface ViewedPlaylist extends PlaylistJson {
  readonly view?: View;
  readonly matching?: number;
  readonly inLibrary?: number;
}

export const isDefault = ({ sort, q, inLibrary }: View): boolean => !inLibrary && sort === undefined && q === undefined;

const keyOf = (playlist: string): string => `playlist-sort ${playlist}`;

/** The browser remembers each playlist's view, but not the words that filter it. */
export const saveView = (playlist: string, { sort, descending, inLibrary }: View): void =>
  store(keyOf(playlist), JSON.stringify({ sort, descending, inLibrary }));

export const savedView = (playlist: string): View => storedJson<View>(keyOf(playlist)) ?? {};
