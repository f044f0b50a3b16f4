// The dialog that moves chosen files of songs from this computer to the trash.
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { SongFileJson, SongJson } from '../../../lib/api/songs.ts';
import { outcomeOf } from '../../../lib/api/trash-client.ts';
import { groupBy } from '../../../lib/collections/group-by.ts';
import { apiHere, inGroups } from '../../api/client.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import '../../components/forms/forms.css';
import { shownName } from '../../api/computer-names.ts';
import { closeSheet, Sheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { size } from '../../locales/format.ts';
import { deleteFiles as words, recovery, settings } from '../../locales/later-texts.ts';
import { songMenu } from '../../locales/texts.ts';
import { unlessStopped } from './obstacle.ts';
import './delete-sheet.css';

type OwnFile = SongFileJson & { readonly path: string };

const isOwn = (file: SongFileJson): file is OwnFile => file.path !== undefined;

/** The files are listed once, so that the request names them as the person saw them. */
export async function deleteSheet(songs: readonly SongJson[]): Promise<VNode> {
  const files: SongFileJson[] = [];
  for (const ids of inGroups(songs.map(({ id }) => id)))
    files.push(...(await apiHere('POST /api/songs/files', { body: { songs: ids } })).files);
  return <DeleteSheet files={files} />;
}

function OtherComputers({ files }: { readonly files: readonly SongFileJson[] }): VNode[] {
  return [...groupBy(files, ({ computer }) => computer)].map(([id, [{ online, computerName }, ...more]]) => (
    <p key={id} class="soft small">
      {(online ? words.elsewhere : words.offline)(1 + more.length, shownName({ id, name: computerName }))}
    </p>
  ));
}

function DeleteSheet({ files }: { readonly files: readonly SongFileJson[] }): VNode {
  // The tracks of a cue sheet all list its one file.
  const own = [...new Map(files.filter(isOwn).map((file) => [file.path, file])).values()];
  const deletable = own.filter(({ isCueImage }) => !isCueImage);
  const [chosen, setChosen] = useState(deletable.length === 1 ? deletable : []);
  const { isBusy, attempt, fault } = useAttempt();

  const isChosen = (file: OwnFile): boolean => chosen.some(({ path }) => path === file.path);
  const toggle = (file: OwnFile): void =>
    setChosen(isChosen(file) ? chosen.filter(({ path }) => path !== file.path) : [...chosen, file]);
  const areAllChosen = chosen.length === deletable.length;

  const run = async (): Promise<void> => {
    if (!chosen[0]) return;
    const body = { computer: chosen[0].computer, files: chosen.map(({ file, path }) => ({ file, path })) };
    const { songs, skipped } = unlessStopped(await outcomeOf(() => apiHere('POST /api/files/delete', { body })));
    closeSheet();
    showToast(words.done(songs, skipped));
  };

  return (
    <Sheet title={songMenu.deleteFile} onClose={closeSheet}>
      {own.length === 0 && <p>{words.noneHere}</p>}
      {deletable.length > 0 && <p>{words.more}</p>}
      {deletable.length > 2 && (
        <label class="line delete-file">
          <input type="checkbox" checked={areAllChosen} onChange={() => setChosen(areAllChosen ? [] : deletable)} />
          {words.all}
        </label>
      )}
      <div class="confirm-items">
        {own.map((file) => (
          <label key={file.path} class="line delete-file">
            <input type="checkbox" checked={isChosen(file)} disabled={file.isCueImage} onChange={() => toggle(file)} />
            <span>
              <bdi>{file.location}</bdi>
              <span class="soft small">
                {file.isCueImage
                  ? recovery.obstacles['cue-track']()
                  : [file.computerName, file.suffix.toUpperCase(), size(file.sizeBytes)].join(' · ')}
              </span>
            </span>
          </label>
        ))}
      </div>
      <OtherComputers files={files.filter((file) => !isOwn(file))} />
      {fault}
      <div class="line wrap">
        {deletable.length > 0 && (
          <Button class="bad" aria-disabled={isBusy || chosen.length === 0} onClick={() => void attempt(run)}>
            {isBusy ? words.deleting : words.action(chosen.length)}
          </Button>
        )}
        <Button onClick={closeSheet}>{settings.cancel}</Button>
      </div>
    </Sheet>
  );
}
