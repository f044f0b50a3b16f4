// The dialog that splits a version off a song or album, or merges two of them.
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { SongJson } from '../../../lib/api/songs.ts';
import { VERSION_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { api } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button, IconButton } from '../../components/controls.tsx';
import { FilterField } from '../../components/filter-field.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { withVersion } from '../../components/names.ts';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { clock } from '../../locales/format.ts';
import { albumPage as words } from '../../locales/later-texts.ts';
import { common, songMenu } from '../../locales/texts.ts';
import { playSongs } from '../../state/player/player.ts';
import { formatOf } from './formats.tsx';
import './versions-sheet.css';

const RESULTS = 6;

interface Subject {
  /** Of a song or an album. */
  readonly id: string;
  readonly name: string;
}

const detailOf = (song: SongJson): string =>
  [formatOf(song), clock(song.durationMs / 1000), song.album].filter(Boolean).join(' · ');

const Names = ({ name, detail }: { readonly name: string; readonly detail: string }): VNode => (
  <div class="version-names" dir="auto">
    <b>{name}</b>
    <p class="soft small">{detail}</p>
  </div>
);

function VersionsSheet({ id, name: title }: Subject): VNode {
  const [name, setName] = useState('');
  const [q, setQuery] = useState(title);
  const { attempt, fault } = useAttempt();
  const params = { id };
  const body = { profile: profile.value };
  const isAlbum = id.startsWith('al-');
  const { parts = [], isEdited } = useQuery('GET /api/versions/:id', { params }).value.value ?? {};
  const found = useQuery('GET /api/search', q.trim() ? { query: { q, limit: RESULTS, groups: isAlbum } } : null).value
    .value;
  const others = isAlbum
    ? found?.albums?.map((album) => ({
        ...album,
        detail: withVersion(album, `${album.artist} · ${common.songs(album.songs)}`),
      }))
    : found?.songs
        .filter((song) => song.recordingId !== parts[0]?.song?.recordingId)
        .map((song) => ({ id: song.id, name: song.title, detail: `${song.artist} · ${detailOf(song)}` }));
  const saving = (work: () => Promise<unknown>) => (): void =>
    void attempt(async () => {
      await work();
      closeSheet();
      showToast(words.regrouped);
    });
  return (
    <Sheet title={words.splitOrMerge} onClose={closeSheet}>
      <p class="soft">{words.splitOrMergeMore}</p>
      {fault}
      {isEdited && (
        <Button icon="undo" onClick={saving(() => api('POST /api/versions/:id/undo', { params, body }))}>
          {words.undoGrouping}
        </Button>
      )}
      {parts.length > 1 && (
        <section class="versions">
          <h3>{words.splitOff}</h3>
          <label class="field">
            <input
              dir="auto"
              aria-label={words.versionName}
              placeholder={words.versionName}
              maxLength={VERSION_CHARACTERS_MAX}
              value={name}
              onInput={({ currentTarget }) => setName(currentTarget.value)}
            />
          </label>
          {parts.map(
            ({ songId: part, song, songs }) =>
              song && (
                <div key={part} class="line">
                  <IconButton icon="play" label={songMenu.playNow(song.title)} onClick={() => playSongs([song])} />
                  <Names name={isAlbum ? common.songs(songs) : song.title} detail={detailOf(song)} />
                  <Button
                    disabled={name.trim() === ''}
                    onClick={saving(() =>
                      api('POST /api/versions/:id/split', { params, body: { ...body, part, name } }),
                    )}
                  >
                    {words.split}
                  </Button>
                </div>
              ),
          )}
        </section>
      )}
      <section class="versions">
        <h3>{words.mergeWith}</h3>
        <FilterField label={words.mergeWith} value={q} onInput={setQuery} />
        {others
          ?.filter((other) => other.id !== id)
          .map((other) => (
            <div key={other.id} class="line">
              <Names name={other.name} detail={other.detail} />
              <Button
                onClick={saving(() =>
                  api('POST /api/versions/:id/merge', { params, body: { ...body, other: other.id } }),
                )}
              >
                {words.merge}
              </Button>
            </div>
          ))}
      </section>
    </Sheet>
  );
}

export const openVersions = ({ id, name }: Subject): void => openSheet(<VersionsSheet id={id} name={name} />);
