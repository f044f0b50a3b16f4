// A playlist's name, edited in place. Enter saves and Escape cancels.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { playlists as words } from '../../locales/later-texts.ts';

interface NameProps {
  readonly name: string;
  readonly canEdit: boolean;
  readonly onRename: (name: string) => unknown;
}

const NAME_ID = 'playlist-name';

/** Puts the cursor into the name. */
export function editName(): void {
  const field = document.getElementById(NAME_ID);
  field?.focus();
  if (field) getSelection()?.selectAllChildren(field);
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
      onBlur={save}
      onKeyDown={(event) => {
        event.stopPropagation();
        if (event.key === 'Escape') show();
        if (event.key !== 'Escape' && event.key !== 'Enter') return;
        event.preventDefault();
        event.currentTarget.blur();
      }}
    />
  );
}
