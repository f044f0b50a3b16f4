// A playlist as people see it: four covers behind an arched window.
import { Cover } from '../components/cover.tsx';
import './arched-window.css';

interface ArchedWindowProps {
  /** Ids of covers. A window with fewer than four has dark panes. */
  readonly covers: readonly string[];
  readonly isWaiting?: boolean;
}

export const ArchedWindow = ({ covers, isWaiting = false }: ArchedWindowProps) => (
  <span class={`arched-window ${isWaiting ? 'waiting' : ''}`} aria-hidden="true">
    {[0, 1, 2, 3].map((pane) => (
      <span key={pane} class="pane">
        {covers[pane] !== undefined && <Cover id={covers[pane]} name="" />}
      </span>
    ))}
  </span>
);
