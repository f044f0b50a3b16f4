// The trash, grouped by album.
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { DeletedSongJson, TrashJson } from '../../../lib/api/recovery.ts';
import { isKeptFile, readTrash } from '../../../lib/api/trash-client.ts';
import { groupBy } from '../../../lib/collections/group-by.ts';
import { api } from '../../api/client.ts';
import { session } from '../../api/session.ts';
import { houseDisks } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { LoadError } from '../../components/empty-state.tsx';
import { recovery as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { date } from '../../locales/format.ts';
import { FilterField } from '../../components/filter-field.tsx';
import { ComputerNotice } from '../../components/needs-computer.tsx';
import { askToDelete, EmptyTrashButton } from './empty-trash.tsx';
import { PutBackButton } from './put-back.tsx';
import { heldText } from '../../widgets/backup-disks/held-text.ts';
import { askWhereToRestore } from '../../widgets/restore/restore.tsx';
import { SettingsLink } from '../../widgets/settings/settings-link.tsx';

const TOPICS = ['catalog', 'cache', 'members'] as const;

type Album = readonly [DeletedSongJson, ...DeletedSongJson[]];

/** Files that were deleted together share a row, apart from those in other folders or on other computers. */
const placeOf = ({ deletedFile, deletedAtMs }: DeletedSongJson): unknown =>
  deletedFile && [deletedFile.computer, deletedAtMs, folderOf(deletedFile.location)];
const folderOf = (path: string | undefined): string | undefined => path?.replace(/[^\\/]*$/, '');

function filesText(songs: Album): string | undefined {
  const { deletedFile } = songs[0];
  if (!deletedFile) return undefined;
  const { computer, location } = deletedFile;
  return [words.filesFrom(songs.length, computer), songs.length === 1 ? location : folderOf(location)]
    .filter(Boolean)
    .join(': ');
}

function byAlbum(songs: readonly DeletedSongJson[]): readonly Album[] {
  const albums = groupBy(songs, (song) =>
    JSON.stringify([
      song.albumArtist,
      song.album || song.id,
      song.format,
      song.isUndoneUpload,
      song.isLeftOut,
      placeOf(song),
    ]),
  );
  return [...albums.values()];
}

function removalText({ isLeftOut, isUndoneUpload, deletedAtMs }: DeletedSongJson): string {
  if (isLeftOut) return words.leftOutOn(date(deletedAtMs));
  return (isUndoneUpload ? words.undoneOn : words.deletedOn)(date(deletedAtMs));
}

/** A song that is no longer shared still has its file, so it returns by being shared again. */
const canPutBack = ({ copy, isLeftOut }: DeletedSongJson): boolean => copy !== 'none' && !isLeftOut;

function DeletedAlbum({ songs }: { readonly songs: Album }): VNode {
  const [first] = songs;
  const name = songs.length === 1 ? first.title : first.album;
  const withoutCopy = songs.filter(({ copy }) => copy === 'none').length;
  const facts = [
    songs.every(({ artist }) => artist === first.artist) && first.artist,
    songs.length === 1 ? first.album : common.songs(songs.length),
    first.format.toUpperCase(),
    removalText(first),
  ];
  const notes = [
    filesText(songs),
    withoutCopy > 0 && (withoutCopy === songs.length ? words.noCopy : words.withoutCopy(withoutCopy)),
    songs.some(({ copy }) => copy === 'offline') && words.offline,
    songs.every(({ replaced }) => replaced) && words.replaced,
    songs.some(({ tagsOnly }) => tagsOnly) && words.tagsOnly,
    first.isLeftOut && words.shareAgain,
  ].filter(Boolean);
  return (
    <li class="setting trash-album">
      <span class="setting-text" dir="auto">
        <b>{name}</b>
        <span class="small soft">{facts.filter(Boolean).join(' · ')}</span>
        {notes.length > 0 && <span class="small">{notes.join(' · ')}</span>}
      </span>
      {session.value?.owner && songs.some(canPutBack) && <PutBackButton name={name} songs={() => songs} />}
      {session.value?.owner && (
        <Button aria-label={words.deleteNamed(name)} onClick={() => askToDelete(songs)}>
          {words.delete}
        </Button>
      )}
    </li>
  );
}

/** Offers to restore songs to another folder, for when their own computer or folder no longer exists. */
function RestoreElsewhere({
  trash,
  isSearch,
}: {
  readonly trash: TrashJson;
  readonly isSearch: boolean;
}): VNode | null {
  const songs = trash.songs.filter((song) => song.copy !== 'none' && !isKeptFile(song));
  if (songs.length === 0) return null;
  const isAll = !isSearch && !trash.songs.some(isKeptFile);
  const ask = (): void =>
    askWhereToRestore(
      common.songs(isAll ? trash.withCopy : songs.length),
      isAll ? {} : { songs: songs.map(({ id }) => id) },
    );
  return <Button onClick={ask}>{words.restoreElsewhere}</Button>;
}

function WhoMayPutBack(): VNode {
  if (!session.value?.open) return <p>{words.ownersOnly}</p>;
  return (
    <p>
      {words.noOwnerYet} <SettingsLink section="logins" text={words.allowDevice} />
    </p>
  );
}

export function DeletedSongs(): VNode {
  const [typed, setTyped] = useState('');
  const search = typed.trim();
  const { value: trash, error } = useQuery('GET /api/trash', {}, TOPICS).value;
  const found = useQuery('GET /api/trash', search === '' ? null : { query: { q: search } }, TOPICS).value;
  const shown = search === '' ? trash : found.value;
  const albums = byAlbum(shown?.songs ?? []);
  // The songs beyond the first page are only known by their counts.
  const mayPutBackAny =
    trash &&
    (trash.songs.some(canPutBack) || trash.withCopy > trash.songs.filter(({ copy }) => copy !== 'none').length);

  return (
    <section id="deleted">
      <p class="soft">{words.deletedMore}</p>
      <ComputerNotice />
      {trash === undefined && error !== undefined && <LoadError error={error} />}
      {trash?.total === 0 && <p>{words.noneDeleted}</p>}
      {houseDisks.value.map((disk) => disk.heldSongs > 0 && <p key={disk.id}>{heldText(disk)}</p>)}
      {/* Backup disks keep deleted songs for longer than the trash lists them. */}
      {trash?.total === 0 && houseDisks.value.length > 0 && session.value?.owner && <EmptyTrashButton search="" />}
      {trash !== undefined && trash.total > 0 && (
        <>
          {!session.value?.owner && <WhoMayPutBack />}
          <FilterField label={words.search} value={typed} onInput={setTyped} />
          {session.value?.owner && shown?.total !== 0 && (
            <div class="line wrap">
              {search === '' && mayPutBackAny && albums.length > 1 && (
                <PutBackButton songs={async () => (await readTrash({ api })).filter(canPutBack)} />
              )}
              {session.value.machine && shown && <RestoreElsewhere trash={shown} isSearch={search !== ''} />}
              <EmptyTrashButton search={search} />
            </div>
          )}
          {found.error !== undefined && <LoadError error={found.error} />}
          {shown?.total === 0 && <p>{words.noMatches}</p>}
          <ul>
            {albums.map((songs) => (
              <DeletedAlbum key={songs[0].id} songs={songs} />
            ))}
          </ul>
          {shown && shown.total > shown.songs.length && (
            <p class="soft">{words.more(shown.total - shown.songs.length)}</p>
          )}
        </>
      )}
    </section>
  );
}
