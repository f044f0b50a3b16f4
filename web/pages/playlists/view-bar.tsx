// The controls that filter and sort a playlist.
import type { PlaylistSort } from '../../../lib/api/playlists.ts';
import { IconButton } from '../../components/controls.tsx';
import { FilterField } from '../../components/filter-field.tsx';
import type { OpenPlaylist } from './use-playlist.ts';
import { playlists as words } from '../../locales/later-texts.ts';

export function ViewBar({ playlist, isSmart }: { readonly playlist: OpenPlaylist; readonly isSmart: boolean }) {
  const view = playlist.view.value;
  const { sort, descending, q = '' } = view;
  // Nobody adds the songs of a smart playlist, so they have no date.
  const sorts = Object.entries(words.sorts).filter(([one]) => !(isSmart && one === 'added'));
  const sortBy = (chosen: string): void =>
    playlist.show({
      ...view,
      sort: (chosen || undefined) as PlaylistSort | undefined,
      descending: chosen === 'added' || undefined,
    });
  return (
    <div class="playlist-view">
      <FilterField
        label={words.filter}
        value={q}
        onInput={(text) => playlist.show({ ...view, q: text || undefined })}
      />
      <select
        class="button"
        aria-label={words.sortBy}
        value={sort ?? ''}
        onChange={({ currentTarget }) => sortBy(currentTarget.value)}
      >
        <option value="">{isSmart ? words.defaultOrder : words.customOrder}</option>
        {sorts.map(([one, text]) => (
          <option key={one} value={one}>
            {text}
          </option>
        ))}
      </select>
      {sort !== undefined && (
        <IconButton
          icon="down"
          class="direction"
          label={words.descending}
          aria-pressed={descending === true}
          onClick={() => playlist.show({ ...view, descending: !descending || undefined })}
        />
      )}
    </div>
  );
}
