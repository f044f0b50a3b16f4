// The title of a library page, with its controls in the same row.
import type { ComponentChildren, VNode } from 'preact';
import './library-bar.css';

interface LibraryBarProps {
  readonly title: string;
  /** How much the page lists. */
  readonly amount?: string;
  readonly children: ComponentChildren;
}

export const LibraryBar = ({ title, amount, children }: LibraryBarProps): VNode => (
  <div class="library-bar">
    <div class="library-title">
      <h1>{title}</h1>
      <span class="soft number" role="status">
        {amount}
      </span>
    </div>
    <div class="library-controls">{children}</div>
  </div>
);
