// The dialog that warns before songs are added to a playlist that already has them.
import { Button } from '../../components/controls.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { playlists as words } from '../../locales/later-texts.ts';

interface Duplicates {
  /** Name of the playlist. */
  readonly name: string;
  readonly songs: readonly string[];
  /** Those of the songs that the playlist doesn't have yet. */
  readonly others: readonly string[];
  readonly add: (songs: readonly string[]) => Promise<void>;
}

function DuplicatesSheet({ name, songs, others, add }: Duplicates) {
  const choose = (chosen: readonly string[]): void => {
    closeSheet();
    if (chosen.length > 0) add(chosen).catch(showError);
  };
  return (
    <Sheet title={words.hasIt} onClose={closeSheet}>
      <p>{words.duplicates(songs.length - others.length, songs.length, name)}</p>
      <div class="line wrap">
        <Button class="main" autofocus onClick={() => choose(others)}>
          {others.length > 0 ? words.skipDuplicates : words.dontAdd}
        </Button>
        <Button onClick={() => choose(songs)}>{others.length > 0 ? words.addAll : words.addAnyway}</Button>
      </div>
    </Sheet>
  );
}

export const askAboutDuplicates = (duplicates: Duplicates): void => openSheet(<DuplicatesSheet {...duplicates} />);
