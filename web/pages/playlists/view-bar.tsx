// The controls that filter and sort a playlist.
import type { PlaylistSort } from '../../../lib/api/playlists.ts';
import { QUERY_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { IconButton } from '../../components/controls.tsx';
import { Icon } from '../../components/icon.tsx';
import type { OpenPlaylist } from './use-playlist.ts';
import { playlists as words } from '../../locales/later-texts.ts';

export function ViewBar({ playlist, isSmart }: { readonly playlist: OpenPlaylist; readonly isSmart: boolean }) {
  const view = playlist.view.value;
  const { sort, descending, q = '' } = view;
  // Nobody adds the songs of a smart playlist, so they have no date.
  const sorts = Object.entries(words.sorts).filter(([one]) => !(isSmart && one === 'added'));
  const sortBy = (chosen: string): void =>
    playlist.show({
      q: view.q,
      sort: (chosen || undefined) as PlaylistSort | undefined,
      descending: chosen === 'added' || undefined,
    });
  return (
    <div class="playlist-view">
      <label class="field">
        <Icon name="search" />
        <input
          type="search"
          placeholder={words.filter}
          aria-label={words.filter}
          maxLength={QUERY_CHARACTERS_MAX}
          value={q}
          onInput={({ currentTarget }) => playlist.show({ ...view, q: currentTarget.value || undefined })}
        />
      </label>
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
