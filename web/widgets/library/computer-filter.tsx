// Offers to show only one computer's music. Downloads are never filtered, because they don't record their computer.
import type { VNode } from 'preact';
import { isFromDownloads } from '../../api/offline.ts';
import { home as words } from '../../locales/texts.ts';
import { chooseComputer, chosenComputer, musicComputers } from '../../state/library/computer-filter.ts';
import { useDownloadedOnly } from '../layout/places.ts';
import './computer-filter.css';

export function ComputerFilter(): VNode | null {
  if (useDownloadedOnly() || isFromDownloads.value || musicComputers.value.length < 2) return null;
  return (
    <section class="computer-filter line">
      <select
        class={chosenComputer.value ? 'button main' : 'button'}
        aria-label={words.computerFilter}
        value={chosenComputer.value ?? ''}
        onChange={({ currentTarget }) => chooseComputer(currentTarget.value)}
      >
        <option value="">{words.fromAll}</option>
        {musicComputers.value.map(({ id, name }) => (
          <option key={id} value={id}>
            {words.onlyFrom(name || id.slice(0, 8))}
          </option>
        ))}
      </select>
    </section>
  );
}
