// The radio page: past, current and upcoming songs, each with its reason.
import { useRoute } from 'preact-iso';
import type { QueueSourceJson } from '../../../lib/api/playback.ts';
import { isGuest, profile } from '../../api/session.ts';
import type { List } from '../../widgets/song-list/list.ts';
import { SongGrid } from '../../widgets/song-list/song-grid.tsx';
import { titleOf, headingClass } from '../../components/names.ts';
import { Button, IconButton, RoundButton } from '../../components/controls.tsx';
import { isPlaying, queue } from '../../state/player/now.ts';
import { jump, toggle } from '../../state/player/player.ts';
import { currentOf, type Entry } from '../../state/player/queue.ts';
import { near } from '../../locales/later-texts.ts';
import { common, radio as words, reasons } from '../../locales/texts.ts';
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

const listOf = (radio: Radio, items: readonly Entry[]): List<Entry> => ({
  items,
  label: words.songs,
  keyOf: ({ id }) => String(id),
  songOf: ({ song }) => song,
  isCurrent: ({ id }) => id === currentOf(queue.value)?.id,
  onPlay: ({ id }) => jump(id),
  onLike: () => chooseAgain(),
  more: (entry) => (
    <>
      <Reason radio={radio} entry={entry} />
      {queue.value.entries.indexOf(entry) >= queue.value.index && (
        <IconButton icon="less" label={words.less(titleOf(entry.song))} onClick={() => playLessLike(entry)} />
      )}
    </>
  ),
});

function On({ radio, name }: { readonly radio: Radio; readonly name: string }) {
  const { entries, index, source } = queue.value;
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
      <SongGrid list={listOf(radio, entries.slice(first))} class="because radio-songs" />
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
