// The picture of a playlist or a mix: four covers behind an arched window.
import { Cover } from '../../components/cover.tsx';
import { hueOf } from '../../components/hue.ts';
import { Icon, type IconName } from '../../components/icon.tsx';
import { initialsOf } from '../../components/initials.ts';
import './arched-window.css';

export interface ArchedWindowProps {
  /** Ids of covers. Without any, the panes are stained glass, in colours derived from the name. */
  readonly covers: readonly string[];
  readonly name?: string;
  /** Shown instead of the name's initials when there are no covers. */
  readonly icon?: IconName | undefined;
  readonly isWaiting?: boolean;
}

/** Fewer than four covers are repeated diagonally. */
const panesOf = ([first, second = first, third = second, fourth = first]: readonly string[]): (
  | string
  | undefined
)[] => [first, second, third, fourth];

export const ArchedWindow = ({ covers, name = '', icon, isWaiting = false }: ArchedWindowProps) => (
  <span class={`arched-window ${isWaiting ? 'waiting' : ''}`} style={{ '--hue': hueOf(name) }} aria-hidden="true">
    {panesOf(covers).map((cover, pane) => (
      <span key={pane} class="pane">
        {cover !== undefined && <Cover id={cover} name="" />}
      </span>
    ))}
    {covers.length === 0 && !isWaiting && (
      <span class="emblem" data-initials={icon ? undefined : initialsOf(name)}>
        {icon && <Icon name={icon} />}
      </span>
    )}
  </span>
);
