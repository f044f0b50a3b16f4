// A dialog for browsing the computer's folders and choosing one to share.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { ListingJson } from '../../../lib/api/computer.ts';
import { apiHere } from '../../api/client.ts';
import { status } from '../../api/status.ts';
import { Button } from '../../components/controls.tsx';
import { Icon } from '../../components/icon.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { type Reasons, useAttempt } from '../../components/forms/attempt.tsx';
import { picker as words, settings as page } from '../../locales/later-texts.ts';
import './setup.css';

const REASONS = { NOT_FOUND: words.notFound, EXISTS: words.alreadyShared };

/** The first click of a double-click has already put something else under the pointer. */
const isSecondClick = ({ detail }: MouseEvent): boolean => detail > 1;

function Subfolders({
  listing,
  open,
}: {
  readonly listing: ListingJson;
  readonly open: (path: string) => void;
}): VNode {
  const { parent, folders, moreFolders } = listing;
  const list = useRef<HTMLUListElement>(null);
  const enter = (path: string, event: MouseEvent): void => {
    if (isSecondClick(event)) return;
    // The button is about to disappear, and would take the keyboard focus with it.
    list.current?.focus();
    open(path);
  };
  useEffect(() => list.current?.scrollTo(0, 0), [listing.path]);
  return (
    <ul class="picker-list" ref={list} tabIndex={-1} aria-label={words.folders}>
      {parent !== null && (
        <li>
          <button type="button" class="picker-up" onClick={(event) => enter(parent, event)}>
            <Icon name="down" /> {words.up}
          </button>
        </li>
      )}
      {folders.map(({ path, name }) => (
        <li key={path}>
          <button type="button" onClick={(event) => enter(path, event)}>
            <Icon name="folder" /> <span dir="auto">{name}</span>
          </button>
        </li>
      ))}
      {folders.length === 0 && <li class="soft">{words.empty}</li>}
      {moreFolders > 0 && <li class="soft">{words.more(moreFolders)}</li>}
    </ul>
  );
}

interface Purpose {
  readonly title: string;
  /** The label of the confirm button. */
  readonly action: string;
  readonly act: (path: string) => Promise<unknown>;
  readonly start?: string | undefined;
  readonly reasons?: Reasons;
  /** Runs after `act`, instead of closing the dialog. */
  readonly onDone?: () => void;
}

function FolderPicker({ title, action, act, start, reasons = REASONS, onDone = closeSheet }: Purpose): VNode {
  const listing = useSignal<ListingJson | undefined>(undefined);
  /** A path that has been typed but not opened yet. */
  const typed = useSignal<string | undefined>(undefined);
  const isWarning = useSignal(false);
  const isAdding = useSignal(false);
  const { isBusy, attempt, fault } = useAttempt();

  const load = async (path: string | undefined): Promise<ListingJson> => {
    listing.value = await apiHere('POST /api/folders/browse', { body: { path } });
    typed.value = undefined;
    isWarning.value = false;
    return listing.value;
  };
  const open = (path?: string): void => void attempt(() => load(path), REASONS);
  const add = async (): Promise<void> => {
    const path = typed.value?.trim();
    const chosen = path ? await load(path) : listing.value;
    if (chosen === undefined) return;
    // The user's home folder, or one above it, takes a second press after a warning.
    if (chosen.containsHome && !isWarning.value) return void (isWarning.value = true);
    isAdding.value = true;
    await act(chosen.path).finally(() => (isAdding.value = false));
    onDone();
  };
  useEffect(() => open(start), []);

  return (
    <Sheet title={title} onClose={closeSheet}>
      <div class="line wrap">
        {listing.value?.places.map(({ kind, path, name }) => (
          <button
            key={path}
            type="button"
            class="chip"
            aria-pressed={path === listing.value?.path}
            onClick={() => open(path)}
          >
            {kind === 'disk' ? name : words.places[kind]}
          </button>
        ))}
      </div>
      <form
        class="line"
        onSubmit={(event) => {
          event.preventDefault();
          open(typed.value?.trim() || listing.value?.path);
        }}
      >
        <label class="field picker-path">
          <input
            aria-label={words.path}
            value={typed.value ?? listing.value?.label ?? ''}
            onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
            autocapitalize="none"
            spellcheck={false}
          />
        </label>
        <Button type="submit">{words.go}</Button>
      </form>
      {listing.value && !isWarning.value && <Subfolders listing={listing.value} open={open} />}
      {isWarning.value ? (
        <p class="setting-note" role="alert">
          <strong>{words.homeTitle}</strong> {words.homeMore}
        </p>
      ) : (
        <p class="soft small">
          {listing.value?.audioFiles ? words.audioFiles(listing.value.audioFiles) : ''} {words.included}
        </p>
      )}
      {fault}
      <div class="line wrap">
        {isWarning.value && (
          <Button class="main" onClick={() => (isWarning.value = false)}>
            {words.chooseAnother}
          </Button>
        )}
        <Button
          class={isWarning.value ? 'bad' : 'main'}
          aria-disabled={isBusy}
          onClick={(event) => isSecondClick(event) || void attempt(add, reasons)}
        >
          {isAdding.value ? words.adding : isWarning.value ? words.addAnyway : action}
        </Button>
        <Button onClick={closeSheet}>{page.cancel}</Button>
      </div>
    </Sheet>
  );
}

export const pickFolder = (purpose: Purpose): void => openSheet(<FolderPicker {...purpose} />);

export const openFolderPicker = (): void =>
  pickFolder({
    title: words.title(status.value?.peer.name ?? ''),
    action: words.add,
    act: (path) => apiHere('POST /api/folders/add', { body: { path } }),
  });
