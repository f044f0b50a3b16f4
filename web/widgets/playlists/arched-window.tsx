// The picture of a playlist or a mix: four covers behind an arched window.
import { Cover } from '../../components/cover.tsx';
import { hueOf } from '../../components/hue.ts';
import { Icon, type IconName } from '../../components/icon.tsx';
import { initialsOf } from '../../components/initials.ts';
import './arched-window.css';

export interface ArchedWindowProps {
  /** Ids of covers. Panes without one are stained glass, in colours derived from the name. */
  readonly covers: readonly string[];
  readonly name?: string;
  /** Shown instead of the name's initials when there are no covers. */
  readonly icon?: IconName | undefined;
  readonly isWaiting?: boolean;
}

export const ArchedWindow = ({ covers, name = '', icon, isWaiting = false }: ArchedWindowProps) => (
  <span class={`arched-window ${isWaiting ? 'waiting' : ''}`} style={{ '--hue': hueOf(name) }} aria-hidden="true">
    {[0, 1, 2, 3].map((pane) => (
      <span key={pane} class="pane">
        {covers[pane] !== undefined && <Cover id={covers[pane]} name="" />}
      </span>
    ))}
    {covers.length === 0 && !isWaiting && (
      <span class="emblem" data-initials={icon ? undefined : initialsOf(name)}>
        {icon && <Icon name={icon} />}
      </span>
    )}
  </span>
);
