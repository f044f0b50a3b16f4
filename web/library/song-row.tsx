// One song in a list. The line under it is as long as the song, so that an album shows its shape.
import type { ComponentChildren } from 'preact';
import type { SongJson } from '../../lib/api/songs.ts';
import { Cover } from '../components/cover.tsx';
import { IconButton } from '../components/controls.tsx';
import { Icon } from '../components/icon.tsx';
import { Marked } from '../components/marked.tsx';
import { openMenu } from '../components/menu.tsx';
import { current, isPlaying, position } from '../player/now.ts';
import { toggle } from '../player/player.ts';
import { common } from '../i18n/common.ts';
import { clock } from '../i18n/language.ts';
import { isHidden, isLoved, recordingOf } from './marks.ts';
import { songKeys, songMenuOf } from './song-menu.ts';
import './song-row.css';
import { artistOf, titleOf } from './song-names.ts';
import { songMenu as words } from './words.ts';

/** Songs of this length and longer have a whole line. */
const LONGEST_MS = 7 * 60_000;

/** Title and artist below each other. */
export const SongNames = ({ song }: { readonly song: SongJson }) => (
  <span class="cut">
    <b class="cut" dir="auto">
      {titleOf(song)}
    </b>
    <span class="soft small cut" dir="auto">
      {artistOf(song)}
    </span>
  </span>
);

/** The line under a song, for its style sheet. */
export const lineOf = (durationMs: number, isCurrent: boolean) => ({
  '--length': Math.min(1, durationMs / LONGEST_MS),
  '--played': `${isCurrent ? (position.value * 100_000) / Math.max(durationMs, 1) : 0}%`,
});

/** Bars that move while music plays. */
export const Bars = () => (
  <span class={`bars ${isPlaying.value ? '' : 'still'}`} aria-hidden="true">
    <i />
    <i />
    <i />
  </span>
);

interface SongRowProps {
  readonly song: SongJson;
  /** Number to show in front; without one the row has a cover. */
  readonly number?: number | undefined;
  readonly onPlay: () => void;
  /** Words to mark in the title. */
  readonly marked?: string | undefined;
  /** Second line. Default: the artist, in a row with a cover. */
  readonly detail?: ComponentChildren;
  /** Content in front of the time. */
  readonly children?: ComponentChildren;
}

/** A press plays the song, and one on the song that plays pauses it. */
export function SongRow({ song, number, onPlay, marked, detail, children }: SongRowProps) {
  const isCurrent = current.value?.id === song.id;
  const hasCover = number === undefined;
  const isAway = song.machines === 0 || isHidden(song);
  const act = isCurrent ? toggle : onPlay;
  return (
    <li
      class={`song ${hasCover ? 'with-cover' : ''} ${isAway ? 'away' : ''}`}
      aria-current={isCurrent ? 'true' : undefined}
      style={lineOf(song.durationMs, isCurrent)}
      onContextMenu={(event) => openMenu(event, titleOf(song), songMenuOf([song]))}
      onKeyDown={(event) => songKeys(event, [song])}
    >
      <button
        type="button"
        class="song-play"
        aria-label={isCurrent && isPlaying.value ? common.pause : words.playNow(titleOf(song))}
        onClick={act}
      >
        {hasCover ? (
          <Cover id={song.cover} name={song.album || song.title} pixels={96} />
        ) : isCurrent ? (
          <Bars />
        ) : (
          <span class="number" data-number={number || ''} />
        )}
        <Icon name={isCurrent && isPlaying.value ? 'pause' : 'play'} />
      </button>
      {/* The whole row can be pressed. The button above says the same to those who listen to the page. */}
      <div class="song-names cut" onClick={act}>
        <span class="song-title" dir="auto">
          {marked === undefined ? titleOf(song) : <Marked text={titleOf(song)} words={marked} />}
        </span>
        {(detail ?? (hasCover && artistOf(song))) && (
          <span class="soft small cut" dir="auto">
            {detail ?? artistOf(song)}
          </span>
        )}
      </div>
      <span class="line">
        {children}
        {isLoved(recordingOf(song)) && (
          <span class="song-loved" role="img" aria-label={common.loved}>
            <Icon name="heart" />
          </span>
        )}
      </span>
      <span class="number soft small">{song.durationMs > 0 ? clock(song.durationMs / 1000) : ''}</span>
      <IconButton
        icon="more"
        label={words.moreAbout(titleOf(song))}
        aria-haspopup="menu"
        onClick={(event) => openMenu(event, titleOf(song), songMenuOf([song]))}
      />
    </li>
  );
}
