// The Now playing page: cover, lyrics or chapters, and queue.
import type { ComponentChildren, VNode } from 'preact';
import { useState } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import type { SongJson } from '../../../lib/api/songs.ts';
import { splitTitle } from '../../../lib/music/works.ts';
import { DevicesButton } from '../../widgets/devices/devices-button.tsx';
import { EqualiserButton } from '../../widgets/player/equaliser-button.tsx';
import { shownName } from '../../api/computer-names.ts';
import { queueTexts } from '../../locales/later-texts.ts';
import { common, player as words, songMenu } from '../../locales/texts.ts';
import { machines } from '../../api/machines.ts';
import { computers, nameOf } from '../../api/status.ts';
import { LikePlaying } from '../../widgets/player/like-playing.tsx';
import { songMenuOf } from '../../widgets/song-list/song-menu.ts';
import { artistOf, titleOf } from '../../components/names.ts';
import { IconButton } from '../../components/controls.tsx';
import { CloseOnBack } from '../../components/close-on-back.ts';
import { Cover } from '../../components/cover.tsx';
import { openMenu } from '../../components/menu.tsx';
import { goBack } from '../../components/navigate.ts';
import { SongTitle } from '../../components/song-names.tsx';
import { number } from '../../locales/format.ts';
import { coverColor } from '../../widgets/library/cover-color.ts';
import { isStreaming, useIsDemo } from '../../widgets/player/source.tsx';
import './playing.css';
import './phone.css';
import { Controls, SKIP_SWIPES } from '../../widgets/player/player-controls.tsx';
import { chapterName } from '../../state/player/chapters.ts';
import { current, isBook, queue } from '../../state/player/now.ts';
import { QueueList } from '../../widgets/player/queue-list.tsx';
import { SeekBar } from '../../widgets/player/seek-bar.tsx';
import { SleepButton } from '../../widgets/player/sleep-button.tsx';
import { SpeedButton } from '../../widgets/player/speed-button.tsx';
import { elsewhere } from '../../state/player/devices.ts';
import { playsHere } from '../../state/player/shared-queue.ts';
import { followSwipe } from '../../components/swipe.ts';
import { isAutoplayed, placeInSource, playedLast } from '../../state/player/queue.ts';
import { Chapters, useChapters } from './chapters.tsx';
import { SongLyrics } from './song-lyrics.tsx';
import { matches } from '../../components/media-query.ts';

/** A phone shows one of these at a time, and a larger screen shows all three. */
type View = 'cover' | 'lyrics' | 'queue';

/** The same screens as in phone.css. */
const isPhone = matches('(max-width: 700px), (max-height: 500px) and (pointer: coarse)');

/** In the demo, names the other computers that could continue the song. */
function Safety({ song }: { readonly song: SongJson }) {
  if (!useIsDemo() || !isStreaming.value) return null;
  const [serving] = machines.value;
  const isOn = (id: string): boolean => computers.value.some((computer) => computer.id === id && computer.isOnline);
  const others = song.providers.filter((id) => isOn(id) && id !== serving?.id).map(nameOf);
  const servingName = serving ? shownName(serving) : '';
  return (
    <p class="line soft small">
      <span class="lit-window" />
      <span>
        {others[0] === undefined ? queueTexts.onlyFrom(servingName) : queueTexts.alsoFrom(servingName, others[0])}
      </span>
    </p>
  );
}

function swipeCover(event: PointerEvent): void {
  followSwipe(event, { ...SKIP_SWIPES, ...(scrollY <= 0 && { down: { icon: 'down', act: goBack } }) });
}

/** Pop songs have composers too, but only a classical work is known by its composer. */
const isMovement = (song: SongJson): boolean => song.movements !== undefined || splitTitle(song)[0] !== '';

const Title = ({ song }: { readonly song: SongJson }): VNode => (
  <div class="line playing-title">
    <div class="playing-names">
      <h1 dir="auto">
        <SongTitle song={song} />
      </h1>
      <div class="cut">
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
      {isMovement(song) && (
        <p class="soft small cut" dir="auto">
          {song.composers?.join(', ')}
        </p>
      )}
      {chapterName.value && (
        <p class="playing-chapter cut" dir="auto">
          {chapterName.value}
        </p>
      )}
      {playsHere.value
        ? !song.isStation && <Safety song={song} />
        : elsewhere.value && <p class="soft small cut">{queueTexts.playingWhere(elsewhere.value)}</p>}
    </div>
    <span class="line push">
      <LikePlaying song={song} />
      <IconButton
        icon="more"
        label={songMenu.moreAbout(titleOf(song))}
        aria-haspopup="menu"
        onClick={(event) => openMenu(event, titleOf(song), songMenuOf([song]))}
      />
    </span>
  </div>
);

interface DeckProps {
  readonly view: View;
  /** Undefined if there can be neither lyrics nor chapters. */
  readonly lyricsLabel: string | undefined;
  readonly onView: (view: View) => void;
}

/** A phone's controls, which replace the player bar. */
function Deck({ view, lyricsLabel, onView }: DeckProps): VNode {
  const toggle = (wanted: View): void => onView(view === wanted ? 'cover' : wanted);
  return (
    <div class="playing-deck">
      <SeekBar />
      <Controls />
      <div class="line">
        <DevicesButton />
        <SleepButton />
        {isBook.value && <SpeedButton />}
        <EqualiserButton />
        {lyricsLabel && (
          <IconButton
            icon="words"
            label={lyricsLabel}
            aria-pressed={view === 'lyrics'}
            onClick={() => toggle('lyrics')}
          />
        )}
        <IconButton icon="queue" label={words.queue} aria-pressed={view === 'queue'} onClick={() => toggle('queue')} />
      </div>
    </div>
  );
}

/** Says where the current song comes from: the queue, autoplay, or a list and the song's position in it. */
function Origin(): ComponentChildren {
  const { source, index, entries } = queue.value;
  const link = source.name && <a href={source.href || undefined}>{source.name}</a>;
  if (entries[index]?.isAdded || playedLast(queue.value).has(entries[index])) return queueTexts.fromQueue;
  if (isAutoplayed(entries[index], source)) return link ? [queueTexts.similarTo, ' ', link] : queueTexts.autoplayed;
  if (source.href.startsWith('/search?')) return [queueTexts.fromSource, ' ', link];
  const { at, of } = placeInSource(queue.value);
  if (isBook.value && of === 1) return link && [queueTexts.fromSource, ' ', link];

  const place = (isBook.value ? queueTexts.partOf : words.songOf)(number(at), number(of));
  return link ? [queueTexts.fromSource, ' ', link, ', ', place] : place;
}

export function Playing() {
  const firstView = useLocation().query['view'] === 'queue' ? 'queue' : 'cover';
  const [chosen, setView] = useState<View>(firstView);

  const song = current.value;
  const chapters = useChapters(song);
  const mayHaveLyrics = !song?.isStation && !isBook.value;
  const lyricsLabel = chapters ? words.chapters : mayHaveLyrics ? words.lyrics : undefined;
  // The layout stays as it is while the next song's lyrics load, so that the cover doesn't jump back and forth.
  const [hasLyrics, setHasLyrics] = useState(false);

  if (song === undefined) {
    return (
      <section>
        <h1>{words.nothing}</h1>
        <p class="soft">
          <a href="/albums">{queueTexts.nothingMore}</a>
        </p>
      </section>
    );
  }

  const view = !lyricsLabel && chosen === 'lyrics' ? 'cover' : chosen;
  const areLyricsOpen = view === 'lyrics' || (view === 'cover' && !isPhone.value);
  const light = coverColor(song.cover, song.album || song.title);
  const isCentred = !lyricsLabel || !(chapters || hasLyrics);

  function close(): void {
    // Going back would otherwise close only the lyrics.
    setView(firstView);
    goBack();
  }

  return (
    <div class={isCentred ? 'playing-page centred' : 'playing-page'} data-view={view} style={{ '--light': light }}>
      {view !== 'cover' && view !== firstView && <CloseOnBack close={() => setView(firstView)} />}
      <div class="line playing-top">
        <IconButton icon="down" label={common.close} onClick={close} />
        <span class="soft small cut">
          {song.isStation ? <a href="/stations">{common.internetRadio}</a> : <Origin />}
        </span>
      </div>
      <section class="playing-disc">
        <div class="playing-cover" onPointerDown={swipeCover}>
          <Cover id={song.cover} name={song.album || song.title} pixels={800} />
        </div>
        <Title song={song} />
        <Deck view={view} lyricsLabel={lyricsLabel} onView={setView} />
      </section>
      <section class="playing-lyrics" aria-label={lyricsLabel}>
        {/* Hidden lyrics can't scroll, so the key makes them find the current line when they appear. */}
        {chapters && <Chapters key={`${view} ${chapters.book?.album.id ?? song.id}`} {...chapters} />}
        {!chapters && mayHaveLyrics && (
          <SongLyrics key={`${view} ${song.id}`} song={song} isOpen={areLyricsOpen} onLoad={setHasLyrics} />
        )}
      </section>
      <QueueList />
    </div>
  );
}
