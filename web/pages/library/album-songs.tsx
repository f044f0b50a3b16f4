// The songs of an album's page, under the headings of their discs and works.
import type { ComponentChildren, VNode } from 'preact';
import type { AlbumPageJson, TrackJson } from '../../../lib/api/library.ts';
import { ownDiscTitle } from '../../../lib/music/disc-title.ts';
import { movementTitle, recordingsOf } from '../../../lib/music/movements.ts';
import { IconButton } from '../../components/controls.tsx';
import { openMenu } from '../../components/menu.tsx';
import { albumPage as words } from '../../locales/later-texts.ts';
import { songMenu } from '../../locales/texts.ts';
import { progressIn, toRecording } from '../../state/player/bookmarks.ts';
import { sourceOf } from '../../widgets/library/album-play.ts';
import { ArtistLinks } from '../../widgets/song-list/links.tsx';
import { SongList } from '../../widgets/song-list/song-list.tsx';
import { workMenu } from './work-play.ts';

const discOf = (track: TrackJson | undefined): number => Math.max(track?.disc ?? 1, 1);

function TimeLeft({ song }: { readonly song: TrackJson }) {
  const heardMs = progressIn([song]).resumeMsOf(toRecording(song));
  if (heardMs === 0) return null;
  return <span class="soft small">{words.minutesLeft(Math.ceil((song.durationMs - heardMs) / 60_000))}</span>;
}

const composersOf = (tracks: readonly TrackJson[]): string =>
  [...new Set(tracks.flatMap(({ composers = [] }) => composers))].join(', ');

export function AlbumSongs({ album, tracks }: AlbumPageJson): VNode {
  const hasDiscs = tracks.some((track) => discOf(track) !== discOf(tracks[0]));
  const recordings = recordingsOf(tracks);
  const recordingAt = recordings.flatMap((recording) => recording.tracks.map(() => recording));
  const hasComposers = new Set(recordings.map((one) => composersOf(one.tracks)).filter(Boolean)).size > 1;
  const titleOf = (disc: number): string => ownDiscTitle(album.discTitles?.find((one) => one.disc === disc)?.title);

  const heading = (track: TrackJson, index: number): ComponentChildren => {
    const { work = '', tracks: movements = [] } = recordingAt[index] ?? {};
    const startsDisc = hasDiscs && (index === 0 || discOf(tracks[index - 1]) !== discOf(track));
    if (!startsDisc && work === (recordingAt[index - 1]?.work ?? '')) return undefined;

    const disc = startsDisc ? [words.disc(discOf(track)), titleOf(discOf(track))] : [];
    const text = [...new Set([...disc, work])].filter(Boolean).join(' · ');
    if (work === '') return text || words.otherPieces;
    return (
      <span class="line work-heading">
        <span dir="auto">
          {text}
          {hasComposers && <small>{composersOf(movements)}</small>}
        </span>
        <IconButton
          icon="more"
          label={songMenu.moreAbout(work)}
          aria-haspopup="menu"
          onClick={(event) => openMenu(event, work, workMenu(album, work, movements))}
        />
      </span>
    );
  };
  const shortTitle = (track: TrackJson): string | undefined => {
    const recording = recordingAt[tracks.indexOf(track)];
    return recording && movementTitle(track, recording);
  };

  return (
    <SongList
      songs={tracks}
      source={sourceOf(album)}
      detail={(song) => song.artist !== album.artist && <ArtistLinks song={song} />}
      more={(song) => <TimeLeft song={song} />}
      {...((hasDiscs || recordings.some(({ work }) => work)) && { heading, shortTitle })}
      isNumbered
      hasHeadings
    />
  );
}
