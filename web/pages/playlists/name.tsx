// A playlist's name, edited in place. Enter saves and Escape cancels.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { playlists as words } from '../../locales/later-texts.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { showToast } from '../../components/toast.tsx';
import { common } from '../../locales/texts.ts';

interface NameProps {
  readonly name: string;
  readonly canEdit: boolean;
  readonly onRename: (name: string) => unknown;
}

const NAME_ID = 'playlist-name';

export function selectName(): void {
  const field = document.getElementById(NAME_ID);
  field?.focus();
  if (field) getSelection()?.selectAllChildren(field);
}

function refuse(field: HTMLElement): void {
  field.blur();
  getSelection()?.removeAllRanges();
  showToast(common.needsComputer);
}

export function Name({ name, canEdit, onRename }: NameProps) {
  const field = useRef<HTMLSpanElement>(null);
  const show = (): void => {
    if (field.current) field.current.textContent = name;
  };
  // A name that somebody else changes waits until nobody types here.
  useLayoutEffect(() => {
    if (document.activeElement !== field.current) show();
  }, [name, canEdit]);
  if (!canEdit) return <span dir="auto">{name}</span>;
  const save = (): void => {
    const typed = field.current?.textContent?.trim() ?? '';
    show();
    if (typed !== '' && typed !== name) onRename(typed);
  };
  return (
    <span
      id={NAME_ID}
      ref={field}
      class="name"
      role="textbox"
      aria-label={words.nameOfPlaylist}
      // Firefox knows "plaintext-only" since 2025 only. Pasted colours go when the name is saved.
      contentEditable
      dir="auto"
      spellcheck={false}
      onFocus={({ currentTarget }) => lacksComputer() && refuse(currentTarget)}
      onBlur={save}
      onKeyDown={(event) => {
        event.stopPropagation();
        if (event.key === 'Escape') show();
        if (event.key !== 'Escape' && event.key !== 'Enter') return;
        event.preventDefault();
        // The new name stays in the field until it can be saved.
        if (event.key === 'Enter' && lacksComputer()) showToast(common.needsComputer);
        else event.currentTarget.blur();
      }}
    />
  );
}
