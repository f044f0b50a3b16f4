// The row for a disk, computer or backup file on the Restore page.
import type { VNode } from 'preact';
import { Button } from '../../components/controls.tsx';
import { backups as words } from '../../locales/later-texts.ts';

interface Props {
  readonly name: string;
  readonly details: string;
  readonly action?: string;
  readonly onRestore: () => void;
}

export const SourceRow = ({ name, details, action = words.restore, onRestore }: Props): VNode => (
  <li class="setting">
    <span class="setting-text" dir="auto">
      <b>{name}</b>
      <span class="small soft">{details}</span>
    </span>
    <Button aria-label={`${action}: ${name}`} onClick={onRestore}>
      {action}
    </Button>
  </li>
);
