// The dialog that edits a playlist's name, cover and description, and who can see and edit the playlist.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import type { PlaylistJson, Visibility } from '../../../lib/api/playlists.ts';
import { PLAYLIST_COMMENT_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { base64Of } from '../../api/base64.ts';
import { api } from '../../api/client.ts';
import { isFromDownloads } from '../../api/offline.ts';
import { profile, session } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { closeSheet, Sheet } from '../../components/sheet.tsx';
import { isSameName } from '../../state/player/shared-queue.ts';
import { renamePlaylist } from '../../state/playlists/edit-playlists.ts';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { ExposingComputers, usePrivacy } from '../accounts/privacy.tsx';
import { playlists as words, privacy } from '../../locales/later-texts.ts';
import { type CoverChange, CoverChoice } from './cover-choice.tsx';
import './sheets.css';

interface DetailsProps {
  readonly playlist: PlaylistJson;
  /** The field that the dialog was opened for. */
  readonly field?: 'description' | undefined;
}

export const detailsSheet = (playlist: PlaylistJson, field?: DetailsProps['field']): VNode => (
  <DetailsSheet playlist={playlist} field={field} />
);

const CHOICES: readonly Visibility[] = ['private', 'visible', 'collaborative'];

interface VisibilityProps {
  readonly value: Visibility;
  readonly onChange: (visibility: Visibility) => void;
}

/** Shows nothing on a network without accounts. */
export function VisibilityField({ value, onChange }: VisibilityProps) {
  if (!(usePrivacy()?.available ?? (isFromDownloads.value && session.value?.user))) return null;
  return (
    <div class="visibility">
      <label class="setting-field">
        {words.visibility}
        <select
          class="button"
          value={value}
          onChange={({ currentTarget }) => onChange(currentTarget.value as Visibility)}
        >
          {CHOICES.map((one) => (
            <option key={one} value={one}>
              {words.visibilities[one]}
            </option>
          ))}
        </select>
      </label>
      {value === 'private' && <p class="soft small">{privacy.stillStored}</p>}
      {value !== 'collaborative' && <ExposingComputers />}
    </div>
  );
}

function DetailsSheet({ playlist, field }: DetailsProps) {
  const { id, owner, comment: oldComment = '', visibility: oldVisibility = 'collaborative' } = playlist;
  const name = useSignal(playlist.name);
  const comment = useSignal(oldComment);
  const visibility = useSignal(oldVisibility);
  const cover = useSignal<CoverChange>(undefined);
  const { attempt, fault } = useAttempt();
  const save = async (): Promise<void> => {
    const params = { id };
    // The name comes first, so that nothing is saved if it is taken.
    if (name.value !== playlist.name) await renamePlaylist(id, name.value);
    if (visibility.value !== oldVisibility)
      await api('POST /api/playlists/:id/visibility', {
        params,
        body: { profile: profile.value, visibility: visibility.value },
      });
    if (cover.value !== undefined)
      await api('POST /api/playlists/:id/cover', {
        params,
        body: { cover: cover.value && (await base64Of(cover.value)) },
      });
    if (comment.value !== oldComment)
      await api('POST /api/playlists/:id/comment', { params, body: { comment: comment.value } });
    closeSheet();
  };
  return (
    <Sheet title={words.editDetails} onClose={closeSheet}>
      <form
        class="setting-form"
        onSubmit={(event) => {
          event.preventDefault();
          void attempt(save);
        }}
      >
        <CoverChoice playlist={playlist} change={cover.value} onChange={(change) => (cover.value = change)} />
        <label class="setting-field">
          {words.nameOfPlaylist}
          <span class="field">
            <input
              type="text"
              dir="auto"
              required
              value={name.value}
              onInput={(event) => (name.value = event.currentTarget.value)}
            />
          </span>
        </label>
        <label class="setting-field">
          {words.description}
          <span class="field">
            <input
              type="text"
              dir="auto"
              autofocus={field === 'description'}
              maxLength={PLAYLIST_COMMENT_CHARACTERS_MAX}
              value={comment.value}
              onInput={(event) => (comment.value = event.currentTarget.value)}
            />
          </span>
        </label>
        {isSameName(owner, profile.value) && (
          <VisibilityField value={visibility.value} onChange={(chosen) => (visibility.value = chosen)} />
        )}
        {fault}
        <Button type="submit" class="main">
          {words.saveDetails}
        </Button>
      </form>
    </Sheet>
  );
}
