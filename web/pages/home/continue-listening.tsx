// Offers to resume the listener's last queue, from this device or another.
import { useComputed, useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { QueueJson } from '../../../lib/api/playback.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { splitTitle } from '../../../lib/music/works.ts';
import { isAbandoned } from '../../state/player/abandoned.ts';
import { namesOf } from '../../state/player/devices.ts';
import { api } from '../../api/client.ts';
import { useQuery } from '../../api/use-query.ts';
import { hasFinished, isAudiobook } from '../../state/player/bookmarks.ts';
import { listeningMs, progressOf } from '../../state/library/book-progress.ts';
import { HeardBar } from '../../widgets/library/book-shelf.tsx';
import { hasName, profile } from '../../api/session.ts';
import { device } from '../../api/this-device.ts';
import { Button, RoundButton } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { SongTitle } from '../../components/song-names.tsx';
import { showError } from '../../components/toast.tsx';
import { artistOf, headingClass, titleOf } from '../../components/names.ts';
import { current, isPlaying, position, queue } from '../../state/player/now.ts';
import { seek, transferPlayback, toggle } from '../../state/player/player.ts';
import { playHere } from '../../state/player/play-there.ts';
import {
  playsHere,
  isMine,
  isSame,
  isSameName,
  queues,
  shown,
  activeDevices,
} from '../../state/player/shared-queue.ts';
import { secondsAt } from '../../../lib/playback/follower.ts';
import { networkNow } from '../../api/time.ts';
import { common, home as words } from '../../locales/texts.ts';
import { clock, day } from '../../locales/format.ts';
import './continue-listening.css';
import type { RecentSourceJson } from '../../../lib/api/plays.ts';
import { isFromSource, playedLast, type Source } from '../../state/player/queue.ts';
import { nameOfSource } from './recent-sources.tsx';
import { lacksComputer } from '../../components/needs-computer.tsx';

/** The number of upcoming songs that are listed. */
const FOLLOWING = 2;

/** The album or list that the song is played from, and the songs that come next. */
interface Context {
  readonly source?: Source;
  readonly then: readonly SongJson[];
}

/** A queue that the listener can continue. It may also be playing, here or on another device. */
interface Stopped extends Context {
  readonly song: SongJson;
  /** The status line above the title. */
  readonly told: string;
  /** The label of the main button, which calls `goOn`. */
  readonly button: string;
  goOn(): void;
  restart(): void;
}

const resumeLabel = (song: SongJson, seconds: number): string =>
  song.isStation ? common.play : words.goOn(clock(seconds));

/** A movement of the current song's work leaves the work out, which would fill the line. */
function titleAfter(song: SongJson, next: SongJson): string {
  const [work, movement] = splitTitle(next);
  return work !== '' && work === splitTitle(song)[0] ? movement : titleOf(next);
}

function stoppedHere(): Stopped | undefined {
  const song = current.value;
  if (song === undefined) return undefined;

  const { entries, index } = queue.value;
  const isListed = isFromSource(entries[index], queue.value.source) && !playedLast(queue.value).has(entries[index]);
  const source = isListed ? queue.value.source : undefined;
  const then = entries.slice(index + 1, index + 1 + FOLLOWING).map((entry) => entry.song);
  const restart = (): void => {
    seek(0);
    if (!isPlaying.value) toggle();
  };

  if (isPlaying.value && !playsHere.value) {
    const goOn = (): void => transferPlayback([device]);
    return {
      song,
      source,
      then,
      told: words.playsOn(namesOf(activeDevices.value)),
      button: words.playHere,
      goOn,
      restart,
    };
  }

  // The button shows the position only while the music is paused.
  if (isPlaying.value) return { song, source, then, told: words.playing, button: common.pause, goOn: toggle, restart };
  const isElsewhere = !playsHere.value && !activeDevices.value.every(isAbandoned);
  const told = isElsewhere ? words.pausedOn(namesOf(activeDevices.value)) : words.stopped;
  return { song, source, then, told, button: resumeLabel(song, position.value), goOn: toggle, restart };
}

/** The queue that this person played last on another device. */
const latestElsewhere = (): QueueJson | undefined => {
  if (lacksComputer()) return undefined;
  const isOwn = (one: QueueJson): boolean => isSameName(one.person, profile.value) && !isSame(one, shown.value);
  // Listeners without a name share one profile, so its queues may be someone else's.
  return hasName.value ? queues.value.find((one) => isOwn(one) && one.song !== null) : undefined;
};

function stoppedElsewhere(place: QueueJson, context: Context): Stopped | undefined {
  const { song, savedAtMs } = place;
  if (song == null) return undefined;
  const isOn = place.playing && place.devices.length > 0;
  return {
    song,
    ...context,
    told: isOn ? words.playsOn(namesOf(place.devices)) : words.stoppedElsewhere(day(savedAtMs)),
    button: isOn ? words.playHere : resumeLabel(song, secondsAt(place, networkNow())),
    goOn: () => void playHere(place).catch(showError),
    restart: () => void playHere(place, { seconds: 0 }).catch(showError),
  };
}

async function contextOf(place: QueueJson): Promise<Context> {
  const query = { offset: place.index, limit: 1 + FOLLOWING };
  const { entries = [], source } = await api('GET /api/queues/:person/:id/entries', { params: place, query });
  const then = entries.slice(1).flatMap(({ song }) => song ?? []);
  return { source: source && isFromSource(entries[0], source) ? source : undefined, then };
}

/** The time left in the whole book, of which the queue may hold only a part. */
function TimeLeft({ albumId }: { readonly albumId: string }) {
  const { album, tracks = [] } = useQuery('GET /api/albums/:id', { params: { id: albumId } }).value.value ?? {};
  const { leftMs } = progressOf(tracks);
  return (
    <p class="go-on-left soft">
      {album && leftMs > 0 && <HeardBar leftMs={leftMs} durationMs={album.durationMs} />}
      {album && (leftMs > 0 ? common.timeLeft(listeningMs(leftMs, albumId)) : common.finished)}
    </p>
  );
}

/** Whether a queue has stopped in a book that the listener has finished, which leaves nothing to pick up. */
function useIsFinished(song: SongJson | null | undefined): boolean {
  const id = song && isAudiobook(song) ? song.albumId : undefined;
  const tracks = useQuery('GET /api/albums/:id', id ? { params: { id } } : null).value.value?.tracks;
  if (!song || !isAudiobook(song)) return false;
  // Until the book has loaded, its current file is the best guess.
  return tracks ? progressOf(tracks).leftMs === 0 : hasFinished(song);
}

/** Renders nothing for somebody who has nothing to continue. */
export function ContinueListening({ recent }: { readonly recent: readonly RecentSourceJson[] }) {
  const elsewhere = useComputed(latestElsewhere).value;
  const context = useSignal<Context>({ then: [] });

  /** Whether to show the current queue. Music that starts later must not push the page down under a finger. */
  const isShown = useRef(current.peek() !== undefined);
  // A page with nothing to play switches to the listener's queue on another device, which is then no longer `elsewhere`.
  const isFromElsewhere = shown.value.id !== device && isMine(shown.value);
  if (elsewhere !== undefined || isFromElsewhere) isShown.current = true;

  useEffect(() => {
    if (elsewhere) contextOf(elsewhere).then((found) => (context.value = found), console.warn);
  }, [elsewhere?.savedAtMs, elsewhere?.index]);

  const isFinishedThere = useIsFinished(elsewhere?.playing ? undefined : elsewhere?.song);
  const isFinishedHere = useIsFinished(isPlaying.value || !isMine(shown.value) ? undefined : current.value);
  const there = elsewhere && !isFinishedThere ? stoppedElsewhere(elsewhere, context.value) : undefined;
  const here = isShown.current && !isFinishedHere ? stoppedHere() : undefined;
  // A playing queue takes priority over a paused one.
  const stopped = elsewhere?.playing && !isPlaying.value ? there : (here ?? there);
  if (stopped === undefined) return null;

  const { song, source, told, button, goOn, restart } = stopped;
  // The queue has the name from when it was started, which may have changed since.
  const known = recent.find((one) => one.href === source?.href.split('?')[0]);
  const isChosen =
    source !== undefined && /^\/(playlists|artists|mixes|liked|genres|composers|folders|radio)/.test(source.href);
  const album = {
    name: song.album || titleOf(song),
    href: song.albumId == null ? '/playing' : `/albums/${song.albumId}`,
  };
  const isBook = isAudiobook(song);
  const { name, href } =
    song.isStation || isBook ? album : known ? { ...known, name: nameOfSource(known) } : isChosen ? source : album;

  return (
    <section class="go-on">
      <a href={href} aria-label={name} tabIndex={-1}>
        <Cover id={song.cover} name={name} pixels={800} />
      </a>
      <div>
        <p class="soft">{told}</p>
        <h1 class={headingClass(name)} dir="auto">
          <a href={href}>{name}</a>
        </h1>
        <p class="soft cut" dir="auto">
          {!song.isStation && !(isBook && titleOf(song) === name) && [<SongTitle key="title" song={song} />, ' · ']}
          {artistOf(song)}
        </p>
        {isBook && song.albumId && <TimeLeft albumId={song.albumId} />}
        <div class="line wrap">
          <RoundButton isPlaying={button === common.pause} onClick={goOn}>
            {button}
          </RoundButton>
          {!song.isStation && !isBook && <Button onClick={restart}>{words.fromStart}</Button>}
        </div>
        <ol class="go-on-next wide">
          {stopped.then.map((next, i) => (
            <li key={next.id} class="cut" dir="auto">
              <span class="soft">{i === 0 ? words.then : words.afterThat}</span> {titleAfter(song, next)}
            </li>
          ))}
        </ol>
      </div>
    </section>
  );
}
