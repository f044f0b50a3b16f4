// The playlist page.
import { useEffect } from 'preact/hooks';
import { lazy, useLocation, useRoute } from 'preact-iso';
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import { entryFor } from '../../../lib/api/later-values.ts';
import { isNotFound } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { changes } from '../../api/live.ts';
import { savedId } from '../../storage/outbox.ts';
import { profile } from '../../api/session.ts';
import { NoMatches } from '../../components/no-matches.tsx';
import { PlayButtons } from '../../widgets/library/play-button.tsx';
import { Button, IconButton } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { Icon } from '../../components/icon.tsx';
import { lazyModule } from '../../components/lazy-module.ts';
import { openMenu } from '../../components/menu.tsx';
import { EmptyState, pageNeedingComputer } from '../../components/empty-state.tsx';
import { openSheet } from '../../components/sheet.tsx';
import { playlists as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { ExposingComputers } from '../../widgets/accounts/privacy.tsx';
import { ArchedWindow } from '../../widgets/playlists/arched-window.tsx';
import { detailsSheet } from '../../widgets/playlists/details-sheet.tsx';
import { FindSheet } from './find-sheet.tsx';
import { ItemList } from './item-list.tsx';
import { canEdit, canEditSongs } from '../../state/playlists/ownership.ts';
import { isDownloaded } from '../../state/playlists/playlist-songs.ts';
import { Name } from './name.tsx';
import { usePlaylist } from './use-playlist.ts';
import { filteredSource } from '../../state/player/filtered-source.ts';
import { playPlaylist, sourceOf } from './play.ts';
import { detach, playlistMenu, rename } from './playlist-menu.ts';
import '../../widgets/playlists/playlist.css';
import { NoPlaylist, Waiting } from '../../widgets/playlists/states.tsx';
import { inWords } from './rule-words.tsx';
import type { View, ViewedPlaylist } from './view.ts';
import { ViewBar } from './view-bar.tsx';
import { ViewToggle } from '../../widgets/playlists/view-toggle.tsx';
import { number } from '../../locales/format.ts';
import { Suggested } from './suggested.tsx';
import { headingClass } from '../../components/names.ts';
import { DownloadButton } from '../../widgets/library/download-button.tsx';
import { needsComputer } from '../../components/needs-computer.tsx';
import { usePageTint } from '../../widgets/library/cover-color.ts';

const editor = lazyModule(() => import('./smart-editor.tsx'));
const SmartEditor = lazy(() => editor().then((module) => pageNeedingComputer(module.SmartEditor)));

/** Shows a playlist, or the editor of smart playlists: at /playlists/smart for a new one, and with ?rules to edit. */
export function Playlist() {
  const { id = '' } = useRoute().params;
  const { query, route } = useLocation();
  // A playlist that was created offline gets another address once a computer has saved it.
  useEffect(() => {
    if (isConnected.value && savedId(id) !== id) route(`/playlists/${savedId(id)}`, true);
  }, [id, isConnected.value, changes.playlists.value]);
  if (id === 'smart') return <SmartEditor />;
  return query['rules'] === undefined ? <OnePlaylist key={id} id={id} /> : <SmartEditor key={id} id={id} />;
}

function OnePlaylist({ id }: { readonly id: string }) {
  const playlist = usePlaylist(id);
  const about = playlist.about.value;
  const error = playlist.error.value;

  // A playlist that was restored from the trash has a new address.
  const { route } = useLocation();
  useEffect(() => {
    if (about && about.id !== id) route(`/playlists/${about.id}`, true);
  }, [about?.id]);

  if (error !== undefined && (about === undefined || isNotFound(error))) return <NoPlaylist error={error} />;
  if (about === undefined) return <Waiting />;

  return (
    <>
      <Head about={about} isFiltered={playlist.view.value.q !== undefined} onView={(view) => playlist.show(view)} />
      {about.songs > 0 && <ViewBar playlist={playlist} isSmart={about.rules !== undefined} />}
      {about.songs === 0 ? (
        <Empty about={about} />
      ) : about.matching === 0 ? (
        <NoMatches text={about.view?.q ?? ''} />
      ) : (
        <ItemList playlist={playlist} about={about} canEdit={canEditSongs(about)} />
      )}
      {canEditSongs(about) && (about.inLibrary ?? about.songs) > 0 && about.view?.q === undefined && (
        <Suggested playlist={about} />
      )}
    </>
  );
}

interface HeadProps {
  readonly about: ViewedPlaylist;
  readonly isFiltered: boolean;
  readonly onView: (view: View) => void;
}

function Head({ about, isFiltered, onView }: HeadProps) {
  usePageTint(about.cover ?? about.covers?.[0]);

  const { id, name, owner, rules, songs, durationMs, comment, visibility = 'collaborative' } = about;
  const { inLibrary = songs, view } = about;
  const count = inLibrary < songs ? words.inLibrary(number(inLibrary), common.songs(songs)) : common.songs(songs);
  const isMine = owner === profile.value;
  const isSmart = rules !== undefined;
  const access =
    canEdit(about) && !((isSmart || about.isFollowing) && visibility === 'collaborative') && words.access[visibility];

  const editDetails = (): void => openSheet(detailsSheet(about));
  const addDescription = (): void => openSheet(detailsSheet(about, 'description'));

  const picture =
    about.cover === undefined ? (
      <ArchedWindow covers={about.covers ?? []} name={name} />
    ) : (
      <Cover id={about.cover} name={name} pixels={800} />
    );

  return (
    <section class="playlist-head">
      {canEdit(about) ? (
        <button
          type="button"
          class="edit-cover"
          aria-label={words.chooseCover}
          title={words.chooseCover}
          onClick={editDetails}
        >
          {picture}
        </button>
      ) : (
        picture
      )}
      <div>
        <p class="soft">
          {isSmart ? words.smartOf(isMine ? null : owner) : words.playlistOf(isMine ? null : owner)}
          {about.isFollowing &&
            !about.fileProblem &&
            ` · ${about.followsFolder ? words.followsFolder : words.followsFile}`}
          {access && ` · ${access}`}
        </p>
        <h1 class={headingClass(name)}>
          <Name name={name} canEdit={canEdit(about)} onRename={(typed) => rename(about, typed)} />
        </h1>
        {comment && <p dir="auto">{comment}</p>}
        {!comment && canEdit(about) && (
          <button type="button" class="soft add-description" onClick={addDescription}>
            {words.addDescription}
          </button>
        )}
        {about.fileProblem && (
          <p role="status">{entryFor(words.fileProblems, about.fileProblem) ?? words.fileProblems.unreadable}</p>
        )}
        {visibility === 'private' && <ExposingComputers />}
        {isSmart && <p class="in-words">{inWords(rules, isMine ? null : owner)}</p>}
        <p class="soft">
          {[count, ...(durationMs ? [common.length(durationMs)] : [])].join(', ')}
          {(view?.inLibrary || (inLibrary > 0 && inLibrary < songs)) && (
            <>
              {' · '}
              <button
                type="button"
                class="link"
                onClick={() => onView({ ...view, inLibrary: !view?.inLibrary || undefined })}
              >
                {view?.inLibrary ? words.showMissing : words.hideMissing}
              </button>
            </>
          )}
        </p>
        <div class="line wrap actions">
          <PlayButtons
            source={filteredSource(sourceOf(about), view?.q)}
            disabled={(about.matching ?? songs) === 0}
            play={(isShuffled) => playPlaylist(about, { isShuffled })}
          />
          <DownloadButton source={sourceOf(about)} />
          {canEdit(about) && about.isFollowing && (
            <Button icon="pen" {...needsComputer(() => detach(about))}>
              {about.followsFolder ? words.detachFolder : words.detach}
            </Button>
          )}
          {canEditSongs(about) && (
            <Button
              icon="addSongs"
              {...needsComputer(() => openSheet(<FindSheet playlist={about} />), isDownloaded(about))}
            >
              {words.addSongs}
            </Button>
          )}
          {canEdit(about) && isSmart && (
            <a class="button" href={`/playlists/${id}?rules`}>
              <Icon name="pen" />
              {words.changeRules}
            </a>
          )}
          {songs > 0 && (
            <ViewToggle
              isSorted={Boolean(view?.sort)}
              isFiltered={isFiltered}
              onClose={() => onView({ ...view, q: undefined })}
            />
          )}
          <IconButton
            icon="more"
            label={words.moreAbout(name)}
            aria-haspopup="menu"
            onClick={(event) => openMenu(event, name, playlistMenu(about))}
          />
        </div>
      </div>
    </section>
  );
}

function whoCanAdd({ visibility = 'collaborative', owner }: PlaylistJson): string {
  if (visibility === 'collaborative') return words.emptyMore;
  return owner === profile.value ? words.emptyYours : words.emptyRestricted;
}

const Empty = ({ about }: { readonly about: PlaylistJson }) =>
  about.rules === undefined ? (
    <EmptyState title={words.empty} text={whoCanAdd(about)}>
      {canEditSongs(about) && (
        <Button
          icon="search"
          class="main"
          {...needsComputer(() => openSheet(<FindSheet playlist={about} />), isDownloaded(about))}
        >
          {words.findSongs}
        </Button>
      )}
    </EmptyState>
  ) : (
    <EmptyState title={words.emptySmart} text={words.emptySmartMore} />
  );
