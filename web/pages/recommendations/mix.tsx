// The page of a daily mix.
import { useRoute } from 'preact-iso';
import type { MixJson } from '../../../lib/api/recommendations.ts';
import { useQuery } from '../../api/use-query.ts';
import { isNotFound } from '../../api/client.ts';
import { hasName, isGuest, profile } from '../../api/session.ts';
import { isHidden } from '../../state/library/marks.ts';
import { PlayButtons } from '../../widgets/library/play-button.tsx';
import { queueItems } from '../../widgets/song-list/queue-items.ts';
import { common, mixes as words, radio, songMenu } from '../../locales/texts.ts';
import { playlists } from '../../locales/later-texts.ts';
import { showToast } from '../../components/toast.tsx';
import { place, placementOf } from '../../state/playlists/your-library.ts';
import { Button, IconButton } from '../../components/controls.tsx';
import { type MenuItem, openMenu } from '../../components/menu.tsx';
import { NotFound } from '../../components/empty-state.tsx';
import { playSongs } from '../../state/player/player.ts';
import { ArchedWindow } from '../../widgets/playlists/arched-window.tsx';
import '../../widgets/playlists/playlist.css';
import { Waiting } from '../../widgets/playlists/states.tsx';
import { SongList } from '../../widgets/song-list/song-list.tsx';
import { HistoryChoice } from '../../widgets/recommendations/history-choice.tsx';
import { saveSongsAsPlaylist } from '../../state/playlists/save-as-playlist.ts';
import './mix.css';
import { iconOf, nameOf } from '../../widgets/recommendations/mixes-shelf.tsx';
import { RadioButton } from '../../widgets/recommendations/radio-button.tsx';
import { lacksComputer, needsComputer } from '../../components/needs-computer.tsx';
import { downloader } from '../../state/downloads/downloads.ts';
import { storedMix } from '../../state/downloads/library/mixes.ts';
import { DownloadButton } from '../../widgets/library/download-button.tsx';
import { headingClass } from '../../components/names.ts';
import { usePageTint } from '../../widgets/library/cover-color.ts';

const Basis = ({ mix, described }: MixJson) => (
  <section class="basis">
    <h2>{words.basis}</h2>
    <p>
      {words.from[mix.kind](mix.name, mix.times)}{' '}
      {(mix.kind === 'artist' || mix.kind === 'new') && words.compared(described)} {words.inside}
    </p>
    {!lacksComputer() && <HistoryChoice />}
  </section>
);

/** Only these two mixes exist from day to day, so the others can't be playlists. */
function appItems({ kind, key }: MixJson['mix']): MenuItem[] {
  if (isGuest.value || key === undefined || (kind !== 'forgotten' && kind !== 'new')) return [];
  const isChecked = placementOf(key).isPinned === true;
  const act = async (): Promise<void> => {
    await place([key], { isPinned: !isChecked });
    showToast(isChecked ? playlists.notInApps : playlists.isInApps);
  };
  return [{ icon: 'list', text: playlists.showInApps, isChecked, act }];
}

export function mixMenu({ mix, suggestions }: MixJson): MenuItem[] {
  return [...queueItems(suggestions.map(({ song }) => song)), ...appItems(mix)];
}

export function Mix() {
  const { id = '' } = useRoute().params;
  // Songs keep their places while somebody listens, so other changes are left for the next visit.
  const { value, error } = useQuery(
    'GET /api/mixes/:id',
    { params: { id }, query: { profile: profile.value } },
    [],
  ).value;
  // A download outlasts the day of its mix.
  const page = isNotFound(error) ? storedMix(downloader.value?.lists.value ?? [], id) : value;
  usePageTint(page?.mix.covers[0]);

  if (error !== undefined && page === undefined)
    return <NotFound error={error} title={words.gone} text={words.goneMore} href="/" others={common.home} />;
  if (page === undefined) return <Waiting />;

  const { mix, day, suggestions } = page;
  const name = nameOf(mix);
  const songs = suggestions.map(({ song }) => song);
  const href = `/mixes/${mix.key ?? id}`;
  const source = { name, href: `${href}?${day}` };

  return (
    <>
      <section class="playlist-head">
        <ArchedWindow covers={mix.covers.slice(0, 1)} name={name} icon={iconOf(mix)} />
        <div>
          <p class="soft">{words.madeFor(hasName.value ? profile.value : null)}</p>
          <h1 class={headingClass(name)} dir="auto">
            {name}
          </h1>
          <p class="soft">
            {common.songs(mix.songs)}, {common.length(mix.durationMs)}
          </p>
          <div class="line wrap actions">
            <PlayButtons source={source} play={(isShuffled) => playSongs(songs, { source, isShuffled })} />
            <DownloadButton source={{ name, href }} />
            {!isGuest.value && (
              <Button
                icon="plus"
                {...needsComputer(() =>
                  saveSongsAsPlaylist(
                    name,
                    songs.flatMap((song) => (isHidden(song) ? [] : song.id)),
                  ),
                )}
              >
                {words.keep}
              </Button>
            )}
            <RadioButton from={songs.map((song) => song.id)} name={name} text={radio.fromIt} />
            <IconButton
              icon="more"
              label={songMenu.moreAbout(name)}
              aria-haspopup="menu"
              onClick={(event) => openMenu(event, name, mixMenu(page))}
            />
          </div>
        </div>
      </section>
      <SongList songs={songs} source={source} hasHeadings />
      <Basis {...page} />
    </>
  );
}
