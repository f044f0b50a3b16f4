// The dialog that splits a version off a song or album, or merges two of them.
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { VERSION_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { api } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button, IconButton } from '../../components/controls.tsx';
import { FilterField } from '../../components/filter-field.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { albumPage as words } from '../../locales/later-texts.ts';
import { songMenu } from '../../locales/texts.ts';
import { playSongs } from '../../state/player/player.ts';
import { ChooseSongs } from './choose-songs.tsx';
import { type DescribedRow, distinctDetails } from './distinct-rows.ts';
import { albumRow, choiceRow, partName, songRow } from './version-rows.ts';
import './versions-sheet.css';
import { ScanNotice } from '../scans/scan-notice.tsx';

const RESULTS = 6;

interface Subject {
  /** A song's or an album's id. */
  readonly id: string;
  readonly name: string;
}

/** Gives rows that would look the same more details. */
function toldApart<Row extends DescribedRow>(rows: readonly Row[]): Row[] {
  const details = distinctDetails(rows, words.versionNumber);
  return rows.map((row, i) => ({ ...row, detail: details[i] ?? row.detail }));
}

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
  const { parts = [], songs: choices = [], isEdited } = useQuery('GET /api/versions/:id', { params }).value.value ?? {};
  const found = useQuery(
    'GET /api/search',
    q.trim() ? { query: { q, limit: RESULTS, groups: isAlbum, names: 'never' } } : null,
  ).value.value;
  const { value: computers = [] } = useQuery('GET /api/computers', {}, ['members']).value;

  const partRows = parts.flatMap(({ songId: part, song, songs }) =>
    song ? { ...songRow(song, computers), ...(isAlbum && { name: partName(song, songs) }), part, song } : [],
  );
  const choiceRows = toldApart(
    choices.flatMap(({ songId, song }) => (song ? { ...choiceRow(song, computers), id: songId } : [])),
  );
  const candidates = isAlbum
    ? found?.albums?.map((album) => ({ ...albumRow(album, computers), id: album.id }))
    : found?.songs
        .filter((song) => song.id === id || song.recordingId !== parts[0]?.song?.recordingId)
        .map((song) => {
          const row = songRow(song, computers);
          return { ...row, id: song.id, detail: `${song.artist} · ${row.detail}` };
        });

  // The subject is left out last, so that its only lookalike still shows how it differs.
  const others = toldApart(candidates ?? []).filter((other) => other.id !== id);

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
      {(parts.length > 1 || choiceRows.length > 1) && (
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
          {toldApart(parts.length > 1 ? partRows : []).map(({ part, song, ...row }) => (
            <div key={part} class="line">
              <IconButton icon="play" label={songMenu.playNow(song.title)} onClick={() => playSongs([song])} />
              <Names name={row.name} detail={row.detail} />
              <Button
                disabled={name.trim() === ''}
                onClick={saving(() => api('POST /api/versions/:id/split', { params, body: { ...body, part, name } }))}
              >
                {words.split}
              </Button>
            </div>
          ))}
          {choiceRows.length > 1 && (
            <ChooseSongs
              rows={choiceRows.map((row) => ({ id: row.id, names: <Names name={row.name} detail={row.detail} /> }))}
              isNamed={name.trim() !== ''}
              onSplit={(songs) =>
                saving(() => api('POST /api/versions/:id/split', { params, body: { ...body, songs, name } }))()
              }
            />
          )}
        </section>
      )}
      <section class="versions">
        <h3>{words.mergeWith}</h3>
        <FilterField label={words.mergeWith} value={q} onInput={setQuery} />
        <ScanNotice />
        {others.map((other) => (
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
