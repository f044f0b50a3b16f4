// The Now playing page: cover, lyrics and queue.
import type { SongJson } from '../../../lib/api/songs.ts';
import { openDevices } from '../../widgets/devices/open-devices.ts';
import { common, devices, player as words, songMenu } from '../../locales/texts.ts';
import { machines } from '../../api/machines.ts';
import { computers, nameOf } from '../../api/status.ts';
import { isGuest } from '../../api/session.ts';
import { LikeButton } from '../../widgets/song-list/like-button.tsx';
import { recordingOf } from '../../state/library/marks.ts';
import { songMenuOf } from '../../widgets/song-list/song-menu.ts';
import { artistOf, titleOf } from '../../components/names.ts';
import { IconButton } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { openMenu } from '../../components/menu.tsx';
import { goBack } from '../../components/navigate.ts';
import { number } from '../../locales/format.ts';
import { coverColor } from '../../widgets/library/cover-color.ts';
import { SongLyrics } from '../../widgets/player/lyrics.tsx';
import { isStreaming } from '../../widgets/player/source.tsx';
import './playing.css';
import { Controls } from '../../widgets/player/player-controls.tsx';
import { conversion, current, queue } from '../../state/player/now.ts';
import { QueueList } from '../../widgets/player/queue-list.tsx';
import { SeekBar } from '../../widgets/player/seek-bar.tsx';
import { SleepButton } from '../../widgets/player/sleep-button.tsx';
import { elsewhere } from '../../state/player/devices.ts';
import { playsHere } from '../../state/player/shared-queue.ts';
import { formatOf } from '../../widgets/song-details/formats.tsx';
import { Rating } from '../../widgets/song-details/rating.tsx';
import { followSwipe } from '../../components/swipe.ts';
import { next, previous } from '../../state/player/player.ts';
import { placeInSource } from '../../state/player/queue.ts';

/** The queue is below the lyrics on a phone. */
const showQueue = (): void => document.querySelector('.queue')?.scrollIntoView({ behavior: 'smooth' });

/** Names the other computers that could continue the song. */
function Safety({ song }: { readonly song: SongJson }) {
  if (!isStreaming.value) return null;
  const [serving] = machines.value;
  const isOn = (id: string): boolean => computers.value.some((computer) => computer.id === id && computer.isOnline);
  const others = song.providers.filter((id) => isOn(id) && nameOf(id) !== serving?.name).map(nameOf);
  return (
    <p class="line soft small">
      <span class="lit-window" />
      <span>
        {others[0] === undefined ? words.onlyFrom(serving?.name ?? '') : words.alsoFrom(serving?.name ?? '', others[0])}
      </span>
    </p>
  );
}

function heardFormat(song: SongJson): string {
  const { codec, kbps = 0 } = conversion.value ?? {};
  return formatOf(codec === undefined ? song : { codec, bitrate: kbps * 1_000 });
}

function swipeCover(event: PointerEvent): void {
  if ((event.target as Element).closest('.cover'))
    followSwipe(event, { left: next, right: previous, ...(scrollY <= 0 && { down: goBack }) });
}

const Song = ({ song }: { readonly song: SongJson }) => (
  <section class="playing-disc" onPointerDown={swipeCover}>
    <Cover id={song.cover} name={song.album || song.title} pixels={800} />
    <div class="line">
      <div class="playing-names">
        <h1 dir="auto">{titleOf(song)}</h1>
        {(song.artists?.length ?? 0) > 0 ? (
          song.artists?.map(({ id, name }, i) => (
            <span key={id}>
              {i > 0 && ', '}
              <a class="soft" href={`/artists/${id}`} dir="auto">
                {name}
              </a>
            </span>
          ))
        ) : (
          <span class="soft" dir="auto">
            {artistOf(song)}
          </span>
        )}
      </div>
      <span class="line push">
        {!isGuest.value && !song.isStation && <LikeButton kind="songs" id={recordingOf(song)} label={words.loveSong} />}
        <IconButton
          icon="more"
          label={songMenu.moreAbout(titleOf(song))}
          aria-haspopup="menu"
          onClick={(event) => openMenu(event, titleOf(song), songMenuOf([song]))}
        />
      </span>
    </div>
    {!song.isStation && (
      <div class="line playing-facts">
        {!isGuest.value && <Rating key={song.id} song={song.id} />}
        <span class="soft small push">{heardFormat(song)}</span>
      </div>
    )}
    <div class="playing-deck slim">
      <SeekBar />
      <Controls />
    </div>
    {playsHere.value
      ? !song.isStation && <Safety song={song} />
      : elsewhere.value && <p class="soft small">{words.playingWhere(elsewhere.value)}</p>}
  </section>
);

export function Playing() {
  const song = current.value;
  const { source, index, entries } = queue.value;
  const place = placeInSource(queue.value);
  if (song === undefined) {
    return (
      <section>
        <h1>{words.nothing}</h1>
        <p class="soft">
          <a href="/albums">{words.nothingMore}</a>
        </p>
      </section>
    );
  }
  const light = coverColor(song.cover, song.album || song.title);
  const isOfSource = entries[index]?.isAdded === false;
  return (
    <div class="playing-page" style={{ '--light': light }}>
      <div class="line playing-top">
        <IconButton icon="down" label={common.close} onClick={goBack} />
        <span class="soft small cut">
          {source.name !== '' && isOfSource && !song.isStation && (
            <>
              {words.fromSource} <a href={source.href || undefined}>{source.name}</a>,{' '}
            </>
          )}
          {song.isStation ? (
            <a href="/stations">{common.internetRadio}</a>
          ) : isOfSource ? (
            words.songOf(number(place.at), number(place.of))
          ) : (
            words.fromQueue
          )}
        </span>
        <span class="line push slim">
          <IconButton
            icon="speaker"
            label={devices.title}
            aria-pressed={elsewhere.value !== undefined}
            onClick={openDevices}
          />
          <IconButton icon="queue" label={words.queue} onClick={showQueue} />
          <SleepButton />
        </span>
      </div>
      <Song song={song} />
      <section aria-label={song.isStation ? undefined : words.lyrics}>
        {!song.isStation && <SongLyrics song={song} />}
      </section>
      <QueueList />
    </div>
  );
}
