// The radio page: past, current and upcoming songs, each with its reason.
import { useRef } from 'preact/hooks';
import { useRoute } from 'preact-iso';
import type { QueueSourceJson } from '../../../lib/api/playback.ts';
import { isGuest, profile } from '../../api/session.ts';
import { isLiked, recordingOf, toggleLike } from '../../state/library/marks.ts';
import { songKeys, songMenuOf } from '../../widgets/song-list/song-menu.ts';
import { titleOf, headingClass } from '../../components/names.ts';
import { SongNames } from '../../components/song-names.tsx';
import { Button, IconButton, RoundButton } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { openMenu } from '../../components/menu.tsx';
import { useRowKeys } from '../../components/lists/row-keys.ts';
import { isPlaying, queue } from '../../state/player/now.ts';
import { jump, toggle } from '../../state/player/player.ts';
import type { Entry } from '../../state/player/queue.ts';
import { near } from '../../locales/later-texts.ts';
import { common, radio as words, reasons } from '../../locales/texts.ts';
import { clock } from '../../locales/format.ts';
import { saveSongsAsPlaylist } from '../../state/playlists/save-as-playlist.ts';
import { chooseAgain, playLessLike } from '../../state/player/radio.ts';
import { RadioOff } from './radio-off.tsx';
import './radio-page.css';
import { Why, WhyThis } from '../../widgets/recommendations/why.tsx';

/** Songs to show of those that were played. */
const HEARD_SHOWN = 3;
/** The ids of albums, artists, genres and playlists have a prefix. */
const SONG_ID = /^[0-9a-f]+$/;

type Radio = NonNullable<QueueSourceJson['radio']>;

function Reason({ radio, entry: { song, isAdded, reason } }: { readonly radio: Radio; readonly entry: Entry }) {
  if (isAdded) return <Why text={reasons.added} person={profile.value} />;
  if (radio.skipped.includes(song.id)) return <Why text={reasons.skipped} icon="less" />;
  return <WhyThis reason={reason ?? { kind: radio.from.includes(song.id) ? 'start' : 'rest' }} song={song} />;
}

function Opinions({ entry }: { readonly entry: Entry }) {
  const { song } = entry;
  const love = async (): Promise<void> => {
    await toggleLike('songs', recordingOf(song));
    chooseAgain();
  };
  return (
    <span class="radio-opinions">
      {!isGuest.value && (
        <IconButton
          icon="heart"
          class="love"
          label={words.moreLike(titleOf(song))}
          aria-pressed={isLiked(recordingOf(song))}
          onClick={() => void love()}
        />
      )}
      <IconButton icon="less" label={words.less(titleOf(song))} onClick={() => playLessLike(entry)} />
    </span>
  );
}

function Row({ radio, entry, at }: { readonly radio: Radio; readonly entry: Entry; readonly at: number }) {
  const { song, id } = entry;
  const { index } = queue.value;
  const isCurrent = at === index;
  return (
    <li
      class={`radio-song ${at < index ? 'was' : ''}`}
      aria-current={isCurrent ? 'true' : undefined}
      onContextMenu={(event) => openMenu(event, titleOf(song), songMenuOf([song]))}
      onKeyDown={(event) => songKeys(event, [song])}
    >
      <button type="button" class="radio-play" onClick={() => (isCurrent ? toggle() : jump(id))}>
        <Cover id={song.cover} name={song.album || song.title} />
        <SongNames song={song} />
      </button>
      <Reason radio={radio} entry={entry} />
      <span class="number soft small wide">{clock(song.durationMs / 1000)}</span>
      {at >= index && <Opinions entry={entry} />}
    </li>
  );
}

function On({ radio, name }: { readonly radio: Radio; readonly name: string }) {
  const { entries, index, source } = queue.value;
  const list = useRef<HTMLOListElement>(null);
  useRowKeys(list);
  const seed = radio.from.join();
  const first = Math.max(0, index - HEARD_SHOWN);
  const kept = entries.filter(({ song }) => !radio.skipped.includes(song.id)).map(({ song }) => song.id);
  return (
    <>
      <section>
        <p class="soft">{words.from}</p>
        <h1 class={`huge ${headingClass(name)}`} dir="auto">
          {name}
        </h1>
        <div class="line wrap actions">
          <RoundButton isPlaying={isPlaying.value} onClick={toggle}>
            {isPlaying.value ? common.pause : common.play}
          </RoundButton>
          {!isGuest.value && (
            <Button icon="list" onClick={() => void saveSongsAsPlaylist(source.name || name, kept)}>
              {words.keep}
            </Button>
          )}
          {SONG_ID.test(seed) && (
            <a class="link" href={`/like/${seed}`}>
              {near.likeIt}
            </a>
          )}
          <label class="radio-far">
            <span>{words.near}</span>
            <input
              class="slider"
              type="range"
              value={radio.far}
              aria-label={words.howFar(name)}
              onChange={({ currentTarget }) => chooseAgain(currentTarget.valueAsNumber)}
            />
            <span>{words.far}</span>
          </label>
        </div>
      </section>
      <ol class="radio-songs" ref={list} aria-label={words.songs}>
        {/* Another song takes the place of one that is not wanted, and the keyboard stays there. */}
        {entries.slice(first).map((entry, i) => (
          <Row key={first + i} radio={radio} entry={entry} at={first + i} />
        ))}
      </ol>
      <p class="radio-more soft small">{words.learns}</p>
    </>
  );
}

export function RadioPage() {
  const { params, query } = useRoute();
  const { id = '' } = params;
  const { radio } = queue.value.source;
  const name = query['name'] ?? words.radio;
  return radio?.from[0] === id ? <On radio={radio} name={name} /> : <RadioOff from={[id]} name={name} />;
}
