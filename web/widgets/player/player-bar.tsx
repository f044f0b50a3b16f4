// The player at the foot of every page.
import { status } from '../../api/status.ts';
import { useLocation } from 'preact-iso';
import type { SongJson } from '../../../lib/api/songs.ts';
import { elsewhere, speakerProblem, volumeDevice } from '../../state/player/devices.ts';
import { DevicesButton } from '../devices/devices-button.tsx';
import { EqualiserButton } from './equaliser-button.tsx';
import { MuteButton, VolumeSlider } from '../devices/volume-slider.tsx';
import { player as words } from '../../locales/texts.ts';
import { LikePlaying } from './like-playing.tsx';
import { isNarrow } from '../../components/media-query.ts';
import { isOnControl } from '../../components/is-on-control.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import { showError } from '../../components/toast.tsx';
import { IconButton } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { openMenu } from '../../components/menu.tsx';
import { AlbumLink, ArtistLinks } from '../song-list/links.tsx';
import { titleOf } from '../../components/names.ts';
import { SongTitle } from '../../components/song-names.tsx';
import { hasMusic } from '../../state/player/any-music.ts';
import { chapterName } from '../../state/player/chapters.ts';
import './player-bar.css';
import { Controls, SKIP_SWIPES } from './player-controls.tsx';
import { current, isBook } from '../../state/player/now.ts';
import { isQueueShown, toggleLarge, toggleQueue } from './queue-panel.tsx';
import { SeekBar } from './seek-bar.tsx';
import { SleepButton } from './sleep-button.tsx';
import { SpeedButton } from './speed-button.tsx';
import { NewSource, SourceAnnouncement, Source, useIsDemo } from './source.tsx';
import { followSwipe } from '../../components/swipe.ts';
import { afterLongPress } from '../../components/long-press.ts';
import { machines } from '../../api/machines.ts';

const songMenu = lazyModule(() => import('../song-list/song-menu.ts'));

function openSongMenu(event: Event, song: SongJson): void {
  event.preventDefault();
  songMenu().then(({ songMenuOf }) => openMenu(event, titleOf(song), songMenuOf([song])), showError);
}

const Playing = ({ song, isDemo }: { readonly song: SongJson; readonly isDemo: boolean }) => (
  <div
    class="playing-song"
    onPointerDown={(event) => {
      followSwipe(event, SKIP_SWIPES);
      if (event.pointerType === 'touch') afterLongPress(() => openSongMenu(event, song));
    }}
    onContextMenu={(event) => openSongMenu(event, song)}
  >
    <a href="/playing" aria-label={words.open}>
      <Cover id={song.cover} name={song.album || song.title} pixels={96} />
    </a>
    <div class="cut">
      <strong class="cut" dir="auto">
        <AlbumLink song={song} text={<SongTitle song={song} />} />
      </strong>
      <span class="soft small cut" dir="auto">
        {chapterName.value ?? <ArtistLinks song={song} />}
      </span>
      <NewSource isDemo={isDemo} />
    </div>
    <LikePlaying song={song} />
  </div>
);

const Nothing = () => (
  <div class="playing-song">
    <span class="cover" />
    <div class="cut">
      <strong class="cut">{words.nothing}</strong>
      <span class="soft small cut">{hasMusic() ? words.anyMusic : status.value && words.noMusic}</span>
    </div>
  </div>
);

/** All of a phone's player opens Now playing, apart from its buttons. On a wider screen only the song's part does.
 *  Keyboards and screen readers have the link on the cover. */
function openPlaying(event: MouseEvent): void {
  if (current.peek() === undefined || isOnControl(event)) return;
  if (isNarrow.peek() || isOnControl(event, '.playing-song')) toggleLarge();
}

export function PlayerBar() {
  const song = current.value;
  const isDemo = useIsDemo();
  const isEmpty = song === undefined;
  const { path } = useLocation();
  const isLarge = path === '/playing';
  // A phone has little room, and Now playing has this button too.
  const showsDevices = isEmpty || elsewhere.value !== undefined || speakerProblem.value !== undefined;
  const hasChapters = chapterName.value !== undefined;

  return (
    <footer
      class="player night"
      aria-label={words.player}
      data-computer={machines.value[0]?.name}
      onClick={openPlaying}
    >
      {isEmpty ? <Nothing /> : <Playing song={song} isDemo={isDemo} />}
      {isDemo && <SourceAnnouncement />}
      {showsDevices && <DevicesButton class="slim" />}
      <div class="player-centre">
        <Controls />
        <SeekBar />
      </div>
      <div class="player-more wide">
        {!isEmpty && <Source isDemo={isDemo} />}
        <DevicesButton />
        {(hasChapters || !isBook.value) && (
          <IconButton
            icon="words"
            class="lyrics-button"
            label={hasChapters ? words.chapters : words.lyrics}
            aria-pressed={isLarge}
            disabled={isEmpty || song.isStation}
            onClick={toggleLarge}
          />
        )}
        <IconButton icon="queue" label={words.queue} aria-pressed={isQueueShown(path)} onClick={toggleQueue} />
        <SleepButton />
        {isBook.value ? <SpeedButton /> : <EqualiserButton />}
        <MuteButton device={volumeDevice.value} label={words.mute} />
        <VolumeSlider device={volumeDevice.value} label={words.volume} />
      </div>
    </footer>
  );
}
