// The dialog that makes a playlist: empty, smart, from a folder, or from a file of another program.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import type { ImportedJson } from '../../../lib/api/imports.ts';
import type { Visibility } from '../../../lib/api/playlists.ts';
import { base64Of } from '../../api/base64.ts';
import { api } from '../../api/client.ts';
import { isFromDownloads } from '../../api/offline.ts';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { profile, session } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { Icon } from '../../components/icon.tsx';
import { navigate } from '../../components/navigate.ts';
import { closeSheet, Sheet } from '../../components/sheet.tsx';
import { VisibilityField } from './details-sheet.tsx';
import { createEmptyPlaylist } from '../../state/playlists/edit-playlists.ts';
import { pickPlaylistFolder } from './from-folder.ts';
import './sheets.css';
import { imports, playlists as words } from '../../locales/later-texts.ts';

export const newSheet = (): VNode => <NewSheet />;

const FORMATS = '.m3u,.m3u8,.pls,.xspf,.wpl,.zpl,.nsp';

const open = (id: string): void => {
  closeSheet();
  navigate(`/playlists/${id}`);
};

function NewSheet() {
  const name = useSignal('');
  const visibility = useSignal<Visibility>('collaborative');
  const { isBusy, attempt, fault } = useAttempt();
  const imported = useSignal<ImportedJson | null>(null);

  const isRestricted = visibility.value !== 'collaborative';
  const make = async (): Promise<void> => open(await createEmptyPlaylist(name.value, visibility.value));
  const read = async (file: File): Promise<void> => {
    const wanted = name.value.trim();
    const answer = await api('POST /api/playlists/import', {
      body: {
        profile: profile.value,
        path: file.name,
        content: await base64Of(file),
        ...(wanted !== '' && { name: wanted }),
      },
    });
    if (answer.missing.length + answer.streams === 0 && !answer.usesTagPath) open(answer.id);
    else imported.value = answer;
  };
  if (imported.value !== null) return <Report imported={imported.value} />;
  return (
    <Sheet worksOffline={isFromDownloads.value} title={words.newPlaylist} onClose={closeSheet}>
      <form
        class="line new-name"
        onSubmit={(event) => {
          event.preventDefault();
          void attempt(make);
        }}
      >
        <label class="field">
          <input
            type="text"
            autofocus
            required
            maxLength={128}
            aria-label={words.nameOfPlaylist}
            placeholder={words.nameOfPlaylist}
            value={name.value}
            onInput={(event) => (name.value = event.currentTarget.value)}
          />
        </label>
        <Button type="submit" class="main">
          {words.make}
        </Button>
      </form>
      <VisibilityField value={visibility.value} onChange={(chosen) => (visibility.value = chosen)} />
      {fault}
      {/* Smart and imported playlists start out collaborative, whatever is chosen above. */}
      {!isRestricted && !isFromDownloads.value && (
        <ul>
          <li>
            <a
              class="choice"
              href={`/playlists/smart?${new URLSearchParams({ name: name.value.trim() })}`}
              onClick={closeSheet}
            >
              <Icon name="spark" />
              <span>
                <b>{words.smartOne}</b>
                <span class="soft small">{words.smartOneMore}</span>
              </span>
            </a>
          </li>
          <li>
            <label class="choice">
              <Icon name="file" />
              <span>
                <b>{words.fromFile}</b>
                <span class="soft small">{isBusy ? words.reading : words.fromFileMore}</span>
              </span>
              <input
                class="unseen"
                type="file"
                accept={FORMATS}
                disabled={isBusy}
                onChange={({ currentTarget }) => {
                  const [file] = currentTarget.files ?? [];
                  // Clearing the input lets the same file be chosen again.
                  currentTarget.value = '';
                  if (file) void attempt(() => read(file));
                }}
              />
            </label>
          </li>
          {session.value?.machine && (
            <li>
              <button type="button" class="choice" onClick={() => void pickPlaylistFolder()}>
                <Icon name="folder" />
                <span>
                  <b>{words.followFolder}</b>
                  <span class="soft small">{words.followFolderMore}</span>
                </span>
              </button>
            </li>
          )}
        </ul>
      )}
    </Sheet>
  );
}

/** Lists the songs in a file that the library doesn't have. */
const Report = ({
  imported: { id, name, songs, missing, streams, unsureFile, usesTagPath },
}: {
  readonly imported: ImportedJson;
}) => (
  <Sheet title={name} onClose={closeSheet}>
    {missing.length > 0 && (
      <>
        <p>
          <b>{words.missing(missing.length, songs)}</b> {words.missingMore}
        </p>
        <ul class="missing-songs soft small">
          {missing.map((song, i) => (
            <li key={i} dir="auto">
              {song}
            </li>
          ))}
        </ul>
      </>
    )}
    {unsureFile !== undefined && <p>{imports.unsureFile(unsureFile)}</p>}
    {usesTagPath && <p>{words.usesTagPath}</p>}
    {streams > 0 && <p class="soft">{words.streams(streams)}</p>}
    <Button class="main" onClick={() => open(id)}>
      {words.openIt}
    </Button>
  </Sheet>
);
