// The songs of an album, with a checkbox each, from which people choose those to split off.
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { Button } from '../../components/controls.tsx';
import { albumPage as words } from '../../locales/later-texts.ts';

interface ChooseSongsProps {
  readonly rows: readonly { readonly id: string; readonly names: VNode }[];
  /** False while the new version has no name. */
  readonly isNamed: boolean;
  readonly onSplit: (songs: string[]) => void;
}

export function ChooseSongs({ rows, isNamed, onSplit }: ChooseSongsProps): VNode {
  const [ticked, setTicked] = useState<ReadonlySet<string>>(new Set());
  const chosen = rows.map(({ id }) => id).filter((id) => ticked.has(id));
  const leavesTwoHalves = chosen.length > 0 && chosen.length < rows.length;

  const toggle = (id: string): void =>
    setTicked((before) => new Set(before.has(id) ? [...before].filter((each) => each !== id) : [...before, id]));

  return (
    <details class="versions">
      <summary>{words.chooseSongs}</summary>
      {rows.map(({ id, names }) => (
        <label key={id} class="line">
          <input type="checkbox" checked={ticked.has(id)} onChange={() => toggle(id)} />
          {names}
        </label>
      ))}
      <Button disabled={!isNamed || !leavesTwoHalves} onClick={() => onSplit(chosen)}>
        {words.splitChosen}
      </Button>
    </details>
  );
}
