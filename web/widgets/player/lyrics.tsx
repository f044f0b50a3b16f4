// A song's lyrics or chapters. Lines with times follow the music, and clicking a line seeks to it.
import { useComputed } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { LyricsJson } from '../../../lib/api/artwork.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { Chapter } from '../../../lib/music/extended-tags.ts';
import { clock } from '../../locales/format.ts';
import { useQuery } from '../../api/use-query.ts';
import { useRowKeys } from '../../components/lists/row-keys.ts';
import './lyrics.css';
import { position } from '../../state/player/now.ts';
import { seek } from '../../state/player/player.ts';
import { player as words } from '../../locales/texts.ts';

/** Smooth scrolling draws about ten frames for each line, so songs with shorter lines jump instead. */
const SMOOTH_LINE_MS_MIN = 3_000;

function TimedLines({ lines, areChapters }: Pick<LyricsJson, 'lines'> & { readonly areChapters?: boolean }) {
  // A translation has the same time as its line, so several lines can be current.
  const currentMs = useComputed(
    () => lines.findLast(({ startMs }) => (startMs ?? Infinity) <= position.value * 1000)?.startMs,
  ).value;
  const at = lines.findIndex(({ startMs }) => startMs === currentMs);
  const box = useRef<HTMLOListElement>(null);
  useRowKeys(box);
  useEffect(() => {
    const list = box.current;
    const line = box.current?.children[at];
    if (list === null || !(line instanceof HTMLElement)) return;
    const times = new Set(lines.map(({ startMs }) => startMs)).size;
    const averageLineMs = ((lines.at(-1)?.startMs ?? 0) - (lines[0]?.startMs ?? 0)) / (times - 1);
    const behavior = averageLineMs < SMOOTH_LINE_MS_MIN ? 'instant' : 'smooth';
    list.scrollTo({ top: line.offsetTop - list.offsetTop - list.clientHeight / 3, behavior });
  }, [at]);
  return (
    <ol class={areChapters ? 'lyrics chapters' : 'lyrics'} ref={box}>
      {lines.map(({ startMs, text }, i) => (
        <li key={i}>
          <button
            type="button"
            dir="auto"
            aria-current={startMs === currentMs ? 'true' : undefined}
            onClick={() => seek((startMs ?? 0) / 1000)}
          >
            {text || '♪'}
            {areChapters && <span class="small">{clock((startMs ?? 0) / 1000)}</span>}
          </button>
        </li>
      ))}
    </ol>
  );
}

export function useChapters(song: SongJson | undefined): readonly Chapter[] | undefined {
  const { value } = useQuery(
    'GET /api/songs/:id',
    song && !song.isStation ? { params: { id: song.id } } : null,
    [],
  ).value;
  return value?.id === song?.id ? value?.chapters : undefined;
}

export function Chapters({ chapters }: { readonly chapters: readonly Chapter[] }): VNode {
  const lines = chapters.map(({ startMs, title }, i) => ({ startMs, text: title || words.chapter(i + 1) }));
  return <TimedLines lines={lines} areChapters />;
}

export function Lyrics({ synced, lines }: LyricsJson): VNode {
  if (synced) return <TimedLines lines={lines} />;
  return (
    <div class="lyrics plain" tabIndex={0} dir="auto">
      {lines.map(({ text }) => text).join('\n')}
    </div>
  );
}
