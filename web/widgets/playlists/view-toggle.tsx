import { useState } from 'preact/hooks';
import { IconButton } from '../../components/controls.tsx';
import { playlists as words } from '../../locales/later-texts.ts';

interface ViewToggleProps {
  readonly isSorted: boolean;
  readonly isFiltered: boolean;
  /** Ends the search. */
  readonly onClose: () => void;
}

/** Shows a playlist's search and sorting on a phone. They are always shown while a search hides songs. */
export function ViewToggle({ isSorted, isFiltered, onClose }: ViewToggleProps) {
  const [wasOpened, setOpened] = useState(isSorted);
  // The field also stays when its text is deleted.
  if (isFiltered && !wasOpened) setOpened(true);
  const isOpen = wasOpened || isFiltered;

  const toggle = ({ currentTarget }: MouseEvent): void => {
    setOpened(!isOpen);
    if (isOpen) return onClose();
    // An iPhone only shows its keyboard for a focus during the tap, so the field can't wait for the next render.
    (currentTarget as Element).setAttribute('aria-expanded', 'true');
    document.querySelector<HTMLElement>('.playlist-view input')?.focus();
  };
  return (
    <IconButton
      icon="search"
      class="view-toggle slim"
      label={words.searchAndSort}
      aria-expanded={isOpen}
      onClick={toggle}
    />
  );
}
