import { useState } from 'preact/hooks';
import { IconButton } from '../../components/controls.tsx';
import { playlists as words } from '../../locales/later-texts.ts';

/** Shows a playlist's search and sorting on a phone. `onClose` must end the search, or songs would stay hidden. */
export function ViewToggle({ isSorted, onClose }: { readonly isSorted: boolean; readonly onClose: () => void }) {
  const [isOpen, setOpen] = useState(isSorted);
  const toggle = (): void => {
    if (isOpen) onClose();
    setOpen(!isOpen);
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
