// The picture of a playlist or a mix: an arched window in a colour derived from its name. Covers stand below the arch,
// which would otherwise cut their lettering.
import { Cover } from '../../components/cover.tsx';
import { hueOf } from '../../components/hue.ts';
import { Icon, type IconName } from '../../components/icon.tsx';
import { initialsOf } from '../../components/initials.ts';
import './arched-window.css';

const MOSAIC_COVERS = 4;

export interface ArchedWindowProps {
  /** Ids of covers. Four make a mosaic, and of fewer only the first is shown. */
  readonly covers: readonly string[];
  readonly name?: string;
  /** Shown instead of the name's initials when there are no covers. */
  readonly icon?: IconName | undefined;
  readonly isWaiting?: boolean;
}

export const ArchedWindow = ({ covers, name = '', icon, isWaiting = false }: ArchedWindowProps) => (
  <span class={`arched-window ${isWaiting ? 'waiting' : ''}`} style={{ '--hue': hueOf(name) }} aria-hidden="true">
    {covers.length > 0 && (
      <span class="pane">
        {covers.slice(0, covers.length < MOSAIC_COVERS ? 1 : MOSAIC_COVERS).map((cover, place) => (
          <Cover key={place} id={cover} name="" />
        ))}
      </span>
    )}
    {covers.length === 0 && !isWaiting && (
      <span class="emblem" data-initials={icon ? undefined : initialsOf(name)}>
        {icon && <Icon name={icon} />}
      </span>
    )}
  </span>
);
