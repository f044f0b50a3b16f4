// A song's lyrics. Lines with times follow the music, and clicking a line seeks to it.
import { useComputed } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { LyricsJson } from '../../../lib/api/artwork.ts';
import { useRowKeys } from '../../components/lists/row-keys.ts';
import './lyrics.css';
import { position } from '../../state/player/now.ts';
import { seek } from '../../state/player/player.ts';

/** Smooth scrolling draws about ten frames for each line, so songs with shorter lines jump instead. */
const SMOOTH_LINE_MS_MIN = 3_000;

interface Line {
  readonly text: string;
  readonly time?: string;
  readonly isCurrent: boolean;
  readonly choose: () => void;
}

interface FollowedLinesProps {
  readonly lines: readonly Line[];
  readonly behavior: ScrollBehavior;
  readonly class?: string;
}

/** Lines that scroll to keep the current one in view. */
export function FollowedLines({ lines, behavior, class: kind }: FollowedLinesProps): VNode {
  const at = lines.findIndex(({ isCurrent }) => isCurrent);
  const box = useRef<HTMLOListElement>(null);
  useRowKeys(box);
  useEffect(() => {
    const list = box.current;
    const line = box.current?.children[at];
    if (list === null || !(line instanceof HTMLElement)) return;
    list.scrollTo({ top: line.offsetTop - list.offsetTop - list.clientHeight / 3, behavior });
  }, [at]);

  return (
    <ol class={kind ? `lyrics ${kind}` : 'lyrics'} ref={box}>
      {lines.map(({ text, time, isCurrent, choose }, i) => (
        <li key={i}>
          <button type="button" dir="auto" aria-current={isCurrent ? 'true' : undefined} onClick={choose}>
            {text}
            {time && <span class="small">{time}</span>}
          </button>
        </li>
      ))}
    </ol>
  );
}

function TimedLines({ lines }: Pick<LyricsJson, 'lines'>): VNode {
  // A translation has the same time as its line, so several lines can be current.
  const currentMs = useComputed(
    () => lines.findLast(({ startMs }) => (startMs ?? Infinity) <= position.value * 1000)?.startMs,
  ).value;
  const times = new Set(lines.map(({ startMs }) => startMs)).size;
  const averageLineMs = ((lines.at(-1)?.startMs ?? 0) - (lines[0]?.startMs ?? 0)) / (times - 1);

  const shown = lines.map(({ startMs, text }) => ({
    text: text || '♪',
    isCurrent: startMs === currentMs,
    choose: () => seek((startMs ?? 0) / 1000),
  }));
  return <FollowedLines lines={shown} behavior={averageLineMs < SMOOTH_LINE_MS_MIN ? 'instant' : 'smooth'} />;
}

export function Lyrics({ synced, lines }: LyricsJson): VNode {
  if (synced) return <TimedLines lines={lines} />;
  return (
    <div class="lyrics plain" tabIndex={0} dir="auto">
      {lines.map(({ text }) => text).join('\n')}
    </div>
  );
}
