// The offline player's page. It is built into one small script, which the launcher runs from the browser's storage.
import { signal } from '@preact/signals';
import { render, type VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { SongJson } from '../../lib/api/songs.ts';
import { formatDuration } from '../../lib/duration-text.ts';
import { shuffle } from '../../lib/music/queue-edits.ts';
import '../api/theme.ts';
import { Icon, type IconName } from '../components/icon.tsx';
import type { offlinePlayer } from '../locales/en/downloads.ts';
import { type Download, DownloadStore } from '../storage/downloads.ts';
import type { OpenPlayer, StoredPlayer } from '../storage/launch.ts';
import { Playback } from './playback.ts';
import style from './player.css?inline';

type Props = StoredPlayer<typeof offlinePlayer> & { readonly playback: Playback };

const ROWS_PER_PAGE = 100;

const lists = signal<readonly Download[] | undefined>(undefined);
const opened = signal<Download | undefined>(undefined);
const appUrl = signal<string | undefined>(undefined);

const control = (icon: IconName, label: string, onClick: () => unknown, isPressed?: boolean): VNode => (
  <button
    type="button"
    class={icon === 'play' || icon === 'pause' ? 'lamp' : 'icon-button'}
    aria-label={label}
    aria-pressed={isPressed}
    onClick={onClick}
  >
    <Icon name={icon} />
  </button>
);

function Label({
  playback,
  song,
  title,
  detail,
}: {
  readonly playback: Playback;
  readonly song?: SongJson;
  readonly title: string;
  readonly detail?: string;
}): VNode {
  const [cover, setCover] = useState<string>();
  useEffect(() => void playback.coverUrl(song?.cover ?? '').then(setCover), [song]);
  return (
    <span class="label">
      {cover ? <img src={cover} alt="" /> : <Icon name="song" />}
      <strong class="cut">{title}</strong>
      <span class="cut soft">{detail}</span>
    </span>
  );
}

function Songs({ list: { name, songs }, playback, words }: Props & { readonly list: Download }): VNode {
  const [rows, setRows] = useState(ROWS_PER_PAGE);
  useEffect(() => void playback.check(songs.slice(0, rows)), [rows]);
  return (
    <>
      <div class="line">
        {control('back', words.back, () => history.back())}
        <h2 class="cut">{name}</h2>
        {control('shuffle', words.shuffle, () => playback.start(shuffle([...songs]), 0))}
        {control('play', words.play, () => playback.start(songs, 0))}
      </div>
      {songs.slice(0, rows).map((song, i) => {
        const isMissing = playback.missing.value.has(song.id);
        return (
          <button
            key={i}
            type="button"
            class="row"
            disabled={isMissing}
            aria-current={song === playback.song.value}
            onClick={() => void playback.start(songs, i)}
          >
            <Label
              playback={playback}
              song={song}
              title={song.title}
              detail={isMissing ? words.missing : song.artist}
            />
          </button>
        );
      })}
      {rows < songs.length && (
        <button type="button" class="button" onClick={() => setRows(2 * rows)}>
          {words.more}
        </button>
      )}
    </>
  );
}

function NowPlaying({ playback, words, mayLike }: Props): VNode | null {
  const [showsLyrics, setShowsLyrics] = useState(false);
  const [song, lyrics, seconds] = [playback.song.value, playback.lyrics.value, playback.seconds.value];
  if (!song) return null;
  const recording = song.recordingId ?? song.id;
  return (
    <footer class="night">
      {showsLyrics && lyrics && (
        <p class="lyrics" dir="auto">
          {lyrics.lines.map(({ text }) => text).join('\n')}
        </p>
      )}
      <Label playback={playback} song={song} title={song.title} detail={song.artist} />
      <div class="line small number">
        {formatDuration(seconds * 1_000 || 1)}
        <input
          type="range"
          aria-label={words.position}
          max={song.durationMs / 1_000}
          value={seconds}
          onInput={({ currentTarget }) => playback.seek(currentTarget.valueAsNumber)}
        />
        {formatDuration(song.durationMs)}
      </div>
      <div class="controls">
        {mayLike ? (
          control('heart', words.like, () => playback.toggleLike(recording), playback.liked.value.has(recording))
        ) : (
          <span />
        )}
        {control('prev', words.previous, playback.previous)}
        {playback.isPlaying.value
          ? control('pause', words.pause, playback.pause)
          : control('play', words.play, playback.play)}
        {control('next', words.next, playback.next)}
        {lyrics && control('words', words.lyrics, () => setShowsLyrics(!showsLyrics), showsLyrics)}
      </div>
    </footer>
  );
}

function open(list: Download): void {
  history.pushState(null, '');
  opened.value = list;
}

function Page(props: Props): VNode {
  const { playback, words } = props;
  return (
    <>
      <main>
        <h1>{words.title}</h1>
        <p class="soft" role="status">
          {appUrl.value ? <a href={appUrl.value}>{words.online}</a> : words.offline}
        </p>
        {playback.isUnsaved.value && <p role="alert">{words.unsaved}</p>}
        {lists.value?.length === 0 && <p role="alert">{words.gone}</p>}
        {opened.value ? (
          <Songs {...props} list={opened.value} />
        ) : (
          lists.value?.map((list) => (
            <button key={list.href} type="button" class="row" onClick={() => open(list)}>
              <Label
                playback={playback}
                song={list.songs[0]}
                title={list.name}
                detail={[...new Set(list.songs.slice(0, 10).map(({ artist }) => artist))].join(', ')}
              />
            </button>
          ))
        )}
      </main>
      <NowPlaying {...props} />
    </>
  );
}

const openPlayer: OpenPlayer<typeof offlinePlayer> = (stored) => {
  const playback = new Playback(new DownloadStore(stored.store));
  const href = URL.createObjectURL(new Blob([style], { type: 'text/css' }));
  document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href }));
  document.documentElement.lang = stored.language;
  addEventListener('popstate', () => (opened.value = undefined));
  void playback.store
    .lists()
    .catch(() => [])
    .then((all) => (lists.value = all));
  render(<Page {...stored} playback={playback} />, document.body);
  return (url) => {
    appUrl.value = url;
    // Leaving the page would stop the music.
    if (url && !playback.song.value && !opened.value) location.replace(url);
  };
};

export default openPlayer;
