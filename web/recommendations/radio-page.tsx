// The radio: what it played, what plays, and what comes next, each song with its reason.
import { useRef } from 'preact/hooks';
import { useRoute } from 'preact-iso';
import { isGuest, profile } from '../api/session.ts';
import { isLoved, recordingOf, toggleLove } from '../library/marks.ts';
import { songKeys, songMenuOf } from '../library/song-menu.ts';
import { titleOf } from '../library/song-names.ts';
import { SongNames } from '../library/song-row.tsx';
import { Button, IconButton, Lamp } from '../components/controls.tsx';
import { Cover } from '../components/cover.tsx';
import { openMenu } from '../components/menu.tsx';
import { useRowKeys } from '../components/row-keys.ts';
import { isPlaying, queue } from '../player/now.ts';
import { jump, toggle } from '../player/player.ts';
import type { Entry } from '../player/queue.ts';
import { common } from '../i18n/common.ts';
import { clock } from '../i18n/language.ts';
import { keep } from './keep.ts';
import { goFar, heed, playLessLike } from './radio.ts';
import { RadioOff } from './radio-off.tsx';
import './radio-page.css';
import { radioOf } from './radio-state.ts';
import type { Radio } from './radio-types.ts';
import { Why, WhyThis } from './why.tsx';
import { radio as words, reasons } from './words.ts';

/** Songs to show of those that were played. */
const HEARD_SHOWN = 3;

function Reason({ radio, song }: { readonly radio: Radio } & Pick<Entry, 'song'>) {
  const chosen = radio.chosen.findLast(({ id }) => id === song.id);
  if (chosen === undefined) return <Why text={reasons.added} person={profile.value} />;
  if (radio.skipped.includes(song.id)) return <Why text={reasons.skipped} icon="less" />;
  return <WhyThis reason={chosen.reason} song={song} />;
}

function Opinions({ entry }: { readonly entry: Entry }) {
  const { song } = entry;
  const love = async (): Promise<void> => {
    await toggleLove('songs', recordingOf(song));
    heed();
  };
  return (
    <span class="radio-opinions">
      {!isGuest.value && (
        <IconButton
          icon="heart"
          class="love"
          label={words.moreLike(titleOf(song))}
          aria-pressed={isLoved(recordingOf(song))}
          onClick={() => void love()}
        />
      )}
      <IconButton icon="less" label={words.less(titleOf(song))} onClick={() => playLessLike(entry)} />
    </span>
  );
}

function Row({ radio, entry, at }: { readonly radio: Radio; readonly entry: Entry; readonly at: number }) {
  const { song, key } = entry;
  const { index } = queue.value;
  const isCurrent = at === index;
  return (
    <li
      class={`radio-song ${at < index ? 'was' : ''}`}
      aria-current={isCurrent ? 'true' : undefined}
      onContextMenu={(event) => openMenu(event, titleOf(song), songMenuOf([song]))}
      onKeyDown={(event) => songKeys(event, [song])}
    >
      <button type="button" class="radio-play" onClick={() => (isCurrent ? toggle() : jump(key))}>
        <Cover id={song.cover} name={song.album || song.title} />
        <SongNames song={song} />
      </button>
      <Reason radio={radio} song={song} />
      <span class="number soft small wide">{clock(song.durationMs / 1000)}</span>
      {at >= index && <Opinions entry={entry} />}
    </li>
  );
}

function On({ radio }: { readonly radio: Radio }) {
  const { entries, index, source } = queue.value;
  const list = useRef<HTMLOListElement>(null);
  useRowKeys(list);
  const first = Math.max(0, index - HEARD_SHOWN);
  const kept = entries.filter(({ song }) => !radio.skipped.includes(song.id)).map(({ song }) => song.id);
  return (
    <>
      <section>
        <p class="soft">{words.from}</p>
        <h1 class="huge" dir="auto">
          {radio.name}
        </h1>
        <div class="line wrap actions">
          <Lamp isPlaying={isPlaying.value} onClick={toggle}>
            {isPlaying.value ? common.pause : common.play}
          </Lamp>
          {!isGuest.value && (
            <Button icon="list" onClick={() => void keep(source?.name ?? radio.name, kept)}>
              {words.keep}
            </Button>
          )}
          <label class="radio-far">
            <span>{words.near}</span>
            <input
              type="range"
              value={radio.far}
              aria-label={words.howFar(radio.name)}
              onChange={({ currentTarget }) => goFar(currentTarget.valueAsNumber)}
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
  const radio = radioOf(queue.value);
  return radio?.from[0] === id ? <On radio={radio} /> : <RadioOff from={[id]} name={query['name'] ?? words.radio} />;
}
