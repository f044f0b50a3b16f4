// A shown folder: the way to it, its subfolders and its own songs. Without an id, it is the top folder.
import type { VNode } from 'preact';
import { useRoute } from 'preact-iso';
import type { FolderJson, FolderPageJson } from '../../../lib/api/tree.ts';
import { api, isNotFound } from '../../api/client.ts';
import { isGuest } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { IconButton } from '../../components/controls.tsx';
import { EmptyList, LoadError, NotFound } from '../../components/empty-state.tsx';
import { LongTiles } from '../../components/lists/long-tiles.tsx';
import { Tile } from '../../components/lists/tile.tsx';
import { usePages } from '../../components/lists/use-pages.ts';
import { openMenu } from '../../components/menu.tsx';
import { showError } from '../../components/toast.tsx';
import { browse as words } from '../../locales/later-texts.ts';
import { common, home, songMenu } from '../../locales/texts.ts';
import type { LoadSongs } from '../../state/library/paged-songs.ts';
import { sectionAddress } from '../../state/settings-sections.ts';
import { DownloadButton } from '../../widgets/library/download-button.tsx';
import { PlayButtons } from '../../widgets/library/play-button.tsx';
import { PagedSongList } from '../../widgets/song-list/paged-song-list.tsx';
import { addFolderToPlaylist, folderMenu, folderSource, playFolder } from './folder-actions.ts';
import './folder.css';

interface PartProps {
  readonly id: string | undefined;
  readonly page: FolderPageJson;
}

const Breadcrumbs = ({ parents }: Pick<FolderPageJson, 'parents'>): VNode => (
  <nav class="breadcrumbs soft" aria-label={words.parents}>
    {[{ id: '', name: '' }, ...parents].map(folderSource).map(({ href, name }) => (
      <a key={href} href={href} dir="auto" class="cut">
        {name}
      </a>
    ))}
  </nav>
);

const FolderTile = (folder: FolderJson): VNode => (
  <Tile {...folderSource(folder)} detail={`${home.kinds.folder} · ${common.songs(folder.songs)}`} cover={folder.cover}>
    <IconButton
      icon="more"
      label={songMenu.moreAbout(folder.name)}
      aria-haspopup="menu"
      onClick={(event) => openMenu(event, folder.name, folderMenu(folder))}
    />
  </Tile>
);

function Subfolders({ id, page: { totalFolders } }: PartProps): VNode {
  const pages = usePages(`folders in ${id} ${totalFolders}`, async (offset, size) => {
    // A longer page would go on with songs.
    const limit = Math.max(1, Math.min(size, totalFolders - offset));
    const { folders } = await api('GET /api/tree', { query: { folder: id, offset, limit } });
    return { total: totalFolders, items: folders };
  });
  const error = pages.isWaiting ? pages.error.value : undefined;
  if (error) return <LoadError error={error} />;
  return (
    <div class="as-list subfolders">
      <h2 class="unseen">{words.subfolders}</h2>
      <LongTiles items={pages} label={words.subfolders} tile={FolderTile} />
    </div>
  );
}

function OwnSongs({ id, page: { folder, totalFolders } }: PartProps): VNode {
  const load: LoadSongs = async ({ offset, limit }) => {
    const query = { folder: id, offset: totalFolders + offset, limit };
    const { totalSongs, songs } = await api('GET /api/tree', { query });
    return { total: totalSongs, songs };
  };
  return <PagedSongList question={`songs in ${id} ${totalFolders}`} load={load} source={folderSource(folder)} />;
}

const NothingShown = (): VNode => (
  <EmptyList title={words.noFolders} text={words.noFoldersMore}>
    <a class="button" href={sectionAddress('folders')}>
      {words.chooseFolders}
    </a>
  </EmptyList>
);

function Actions({ folder }: { readonly folder: FolderJson }): VNode {
  const source = folderSource(folder);
  const add = (): void => void addFolderToPlaylist(folder).catch(showError);
  return (
    <div class="line wrap actions">
      <PlayButtons source={source} play={(isShuffled) => playFolder(folder, isShuffled)} />
      <DownloadButton source={source} />
      {!isGuest.value && <IconButton icon="list" label={songMenu.addToPlaylist} onClick={add} />}
      <span class="soft">{common.songs(folder.songs)}</span>
    </div>
  );
}

export function Folder(): VNode {
  const { id } = useRoute().params;
  const { value: page, error } = useQuery('GET /api/tree', { query: { folder: id, limit: 1 } }).value;
  if (error && (!page || isNotFound(error)))
    return (
      <NotFound
        error={error}
        title={words.folderGone}
        text={words.folderGoneMore}
        href="/folders"
        others={words.folders}
      />
    );
  if (!page) return <div aria-busy="true" />;

  const { folder, parents, totalFolders, totalSongs } = page;
  return (
    <div class="folder-page" key={id}>
      {folder.name !== '' && <Breadcrumbs parents={parents} />}
      <h1 dir="auto">{folderSource(folder).name}</h1>
      {totalFolders + totalSongs === 0 ? <NothingShown /> : <Actions folder={folder} />}
      {totalFolders > 0 && <Subfolders id={id} page={page} />}
      {totalSongs > 0 && <OwnSongs id={id} page={page} />}
    </div>
  );
}
