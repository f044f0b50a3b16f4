// The words of a song. With times they follow the music, and a press on a line goes there.
import { useComputed } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { LyricsJson } from '../../lib/api/artwork.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { useAnswer } from '../api/use-query.ts';
import { useRowKeys } from '../components/row-keys.ts';
import './lyrics.css';
import { position } from './now.ts';
import { seek } from './player.ts';
import { player as words } from './words.ts';

function TimedLines({ lines }: Pick<LyricsJson, 'lines'>) {
  const at = useComputed(() =>
    lines.findLastIndex(({ startMs }) => (startMs ?? Infinity) <= position.value * 1000),
  ).value;
  const box = useRef<HTMLOListElement>(null);
  useRowKeys(box);
  useEffect(() => {
    const [list, line] = [box.current, box.current?.children[at]];
    if (list === null || !(line instanceof HTMLElement)) return;
    list.scrollTo({ top: line.offsetTop - list.offsetTop - list.clientHeight / 3, behavior: 'smooth' });
  }, [at]);
  return (
    <ol class="lyrics" ref={box}>
      {lines.map(({ startMs, text }, i) => (
        <li key={i}>
          <button
            type="button"
            dir="auto"
            aria-current={i === at ? 'true' : undefined}
            onClick={() => seek((startMs ?? 0) / 1000)}
          >
            {text || '♪'}
          </button>
        </li>
      ))}
    </ol>
  );
}

export function Words({ song }: { readonly song: SongJson }) {
  const { value: lyrics, error } = useAnswer('GET /api/songs/:id/lyrics', { params: { id: song.id } }, []).value;
  if (lyrics === undefined) return error === undefined ? <div /> : <p class="soft">{words.noLyrics}</p>;
  if (lyrics.synced) return <TimedLines lines={lyrics.lines} />;
  return (
    <div class="lyrics plain" tabIndex={0} dir="auto">
      {lyrics.lines.map(({ text }) => text).join('\n')}
    </div>
  );
}
