// The dialog that warns before songs are added to a playlist that already has them.
import type { SongJson } from '../../../lib/api/songs.ts';
import { Button } from '../../components/controls.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { playlists as words } from '../../locales/later-texts.ts';

interface Duplicates {
  /** Name of the playlist. */
  readonly name: string;
  readonly songs: readonly SongJson[];
  /** Those of the songs that the playlist doesn't have yet. */
  readonly others: readonly SongJson[];
  readonly add: (songs: readonly SongJson[]) => Promise<void>;
}

function DuplicatesSheet({ name, songs, others, add }: Duplicates) {
  const choose = (chosen: readonly SongJson[]): void => {
    closeSheet();
    if (chosen.length > 0) add(chosen).catch(showError);
  };
  return (
    <Sheet worksOffline title={words.hasIt} onClose={closeSheet}>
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

/** Adds the songs straight away unless some are duplicates. */
export async function addOrAsk(duplicates: Duplicates): Promise<void> {
  const { songs, others, add } = duplicates;
  if (others.length === songs.length) return add(songs);
  openSheet(<DuplicatesSheet {...duplicates} />);
}
