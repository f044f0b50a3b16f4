// The trash, grouped by album.
import type { VNode } from 'preact';
import type { DeletedSongJson } from '../../../lib/api/recovery.ts';
import { api } from '../../api/client.ts';
import { session } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { LoadError } from '../../components/empty-state.tsx';
import { recovery as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { date } from '../../locales/format.ts';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { Section } from '../../components/forms/section.tsx';
import { askWhereToRestore } from './restore.tsx';
import { LoginGate } from '../../widgets/accounts/login-gate.tsx';

type Album = readonly [DeletedSongJson, ...DeletedSongJson[]];

function byAlbum(songs: readonly DeletedSongJson[]): readonly Album[] {
  const albums = new Map<string, [DeletedSongJson, ...DeletedSongJson[]]>();
  for (const song of songs) {
    const key = JSON.stringify([song.albumArtist, song.album || song.id, song.format]);
    if (!albums.get(key)?.push(song)) albums.set(key, [song]);
  }
  return [...albums.values()];
}

function DeletedAlbum({ songs }: { readonly songs: Album }): VNode {
  const [first] = songs;
  const name = songs.length === 1 ? first.title : first.album;
  const withoutCopy = songs.filter(({ copy }) => copy === 'none').length;
  const facts = [
    songs.every(({ artist }) => artist === first.artist) && first.artist,
    songs.length === 1 ? first.album : common.songs(songs.length),
    first.format.toUpperCase(),
    words.deletedOn(date(first.deletedAtMs)),
  ];
  const notes = [
    withoutCopy > 0 && (withoutCopy === songs.length ? words.noCopy : words.withoutCopy(withoutCopy)),
    songs.some(({ copy }) => copy === 'offline') && words.offline,
    songs.every(({ replaced }) => replaced) && words.replaced,
    songs.some(({ tagsOnly }) => tagsOnly) && words.tagsOnly,
  ].filter(Boolean);
  return (
    <li class="setting">
      <span class="setting-text" dir="auto">
        <b>{name}</b>
        <span class="small soft">{facts.filter(Boolean).join(' · ')}</span>
        {notes.length > 0 && <span class="small">{notes.join(' · ')}</span>}
      </span>
      {session.value?.machine && withoutCopy < songs.length && (
        <Button
          aria-label={words.restoreTitle(name)}
          onClick={() => askWhereToRestore(name, { songs: songs.map(({ id }) => id) })}
        >
          {words.restore}
        </Button>
      )}
    </li>
  );
}

export function DeletedSongs(): VNode {
  const { value: trash, error } = useQuery('GET /api/trash', {}, ['catalog', 'cache', 'members']).value;
  const empty = (songs: number): void =>
    askToConfirm({
      title: words.emptyTitle,
      text: words.emptyMore(songs),
      action: words.empty,
      act: () => api('POST /api/trash/empty'),
    });
  return (
    <Section id="deleted" title={words.deleted} about={words.deletedMore}>
      {trash === undefined && error !== undefined && <LoadError error={error} />}
      {trash?.total === 0 && <p>{words.noneDeleted}</p>}
      {trash !== undefined && trash.total > 0 && (
        <>
          <LoginGate needs="machine" to="restore" isExpanded />
          <div class="line wrap">
            {session.value?.machine && trash.withCopy > 0 && (
              <Button class="main" onClick={() => askWhereToRestore(common.songs(trash.withCopy), {})}>
                {words.restoreAll}
              </Button>
            )}
            {session.value?.owner && <Button onClick={() => empty(trash.total)}>{words.empty}</Button>}
          </div>
          <ul>
            {byAlbum(trash.songs).map((songs) => (
              <DeletedAlbum key={songs[0].id} songs={songs} />
            ))}
          </ul>
          {trash.total > trash.songs.length && <p class="soft">{words.more(trash.total - trash.songs.length)}</p>}
        </>
      )}
      <p class="soft small">
        <a href="/playlists">{words.playlists}</a>
      </p>
    </Section>
  );
}
