// Media keys and lock screen controls.
import { computed, effect, signal } from '@preact/signals';
import { provideAddress } from '../../api/browser-address.ts';
import { urlOf } from '../../api/client.ts';
import { artistOf, titleOf } from '../../components/names.ts';
import { AudioFocus } from '../engine/audio-focus.ts';
import { current, isBook, isPlaying, jumps, secondsNow, speed } from './now.ts';
import { seek, toggle } from './player.ts';
import { playsHere } from './shared-queue.ts';
import { skipBack, skipForward, stepBy } from './skip.ts';
import { isAndroid } from '../../components/platform.ts';
import { setMediaActions } from '../engine/media-actions.ts';

/** The size of artwork in Android's media notification. */
const ARTWORK_PIXELS = 512;

/** A phone that only controls another device leaves the audio focus to other apps. */
function holdAudioFocus(): void {
  const focus = new AudioFocus((isWanted) => isWanted !== isPlaying.peek() && toggle());
  effect(() =>
    focus.set(current.value === undefined || !playsHere.value ? 'none' : isPlaying.value ? 'playing' : 'paused'),
  );
}

function showCurrentSong(mediaSession: MediaSession): void {
  const cover = computed(() => current.value?.cover);
  const coverAddress = signal<string | undefined>(undefined);

  effect(() => {
    if (cover.value == null) return void (coverAddress.value = undefined);
    const path = urlOf('GET /api/covers/:id', { params: { id: cover.value }, query: { size: ARTWORK_PIXELS } });
    return provideAddress(path, (address) => (coverAddress.value = address));
  });

  effect(() => {
    const song = current.value;
    if (song === undefined) return void (mediaSession.metadata = null);

    const src = coverAddress.value;
    const artwork = src === undefined ? [] : [{ src, sizes: `${ARTWORK_PIXELS}x${ARTWORK_PIXELS}` }];
    const names = { title: titleOf(song), artist: artistOf(song), album: song.album };
    mediaSession.metadata = new MediaMetadata({ ...names, artwork });
  });
}

export function followMediaKeys(): void {
  const { mediaSession } = navigator;
  if (mediaSession === undefined) return;
  if (isAndroid()) holdAudioFocus();
  // Play and Pause check the state, because headphones send "pause" when switched off, even if nothing is playing.
  const controls = {
    play: () => isPlaying.value || toggle(),
    pause: () => isPlaying.value && toggle(),
    next: skipForward,
    previous: skipBack,
    seek,
    seekBy: stepBy,
  };
  effect(() => setMediaActions(controls, isBook.value, current.value?.isStation));
  showCurrentSong(mediaSession);
  effect(() => {
    mediaSession.playbackState = current.value === undefined ? 'none' : isPlaying.value ? 'playing' : 'paused';
    const duration = (current.value?.durationMs ?? 0) / 1000;
    // The system advances the position by itself, so it only needs an update after a new song, a pause or a jump.
    void jumps.value;
    const at = Math.max(0, Math.min(duration, secondsNow()));
    if (duration > 0) mediaSession.setPositionState({ duration, position: at, playbackRate: speed.value });
    else mediaSession.setPositionState();
  });
}
