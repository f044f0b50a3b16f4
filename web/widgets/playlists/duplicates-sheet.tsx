// The dialog that warns before songs are added to a playlist that already has them.
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { Button } from '../../components/controls.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { playlists as words } from '../../locales/later-texts.ts';
import { prepareAddition, type PreparedAddition } from '../../state/playlists/prepare-addition.ts';

function DuplicatesSheet({ name, songs, others, add }: PreparedAddition) {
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

/** Adds songs that somebody chose. If the playlist already has some of them, opens a dialog that asks what to do. */
export async function addChosen(
  playlist: Pick<PlaylistJson, 'id' | 'name'>,
  songs: readonly SongJson[],
): Promise<void> {
  const addition = await prepareAddition(playlist, songs);
  if (addition.others.length === songs.length) return addition.add(songs);
  openSheet(<DuplicatesSheet {...addition} />);
}
