// Offers to show only one computer's music. Downloads are never filtered, because they don't record their computer.
import type { VNode } from 'preact';
import { isFromDownloads } from '../../api/offline.ts';
import { isGuest } from '../../api/session.ts';
import { IconButton } from '../../components/controls.tsx';
import { openMenu } from '../../components/menu.tsx';
import { home as words, songMenu } from '../../locales/texts.ts';
import { chooseComputer, chosenComputer, musicComputers } from '../../state/library/computer-filter.ts';
import { useDownloadedOnly } from '../layout/places.ts';
import { hideItem } from './hide-item.ts';
import './computer-filter.css';

export function ComputerFilter(): VNode | null {
  if (useDownloadedOnly() || isFromDownloads.value || musicComputers.value.length < 2) return null;
  const chosen = musicComputers.value.find(({ id }) => id === chosenComputer.value);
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
      {chosen && !isGuest.value && (
        <IconButton
          icon="more"
          label={songMenu.moreAbout(chosen.name)}
          aria-haspopup="menu"
          onClick={(event) => openMenu(event, chosen.name, [hideItem('computer', chosen.id)])}
        />
      )}
    </section>
  );
}
