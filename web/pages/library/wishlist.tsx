// The albums that the current person played or liked in other apps, and that the library lacks.
import type { VNode } from 'preact';
import { useLocation } from 'preact-iso';
import type { WishlistAlbumJson, WishlistJson } from '../../../lib/api/wishlist.ts';
import { api, fetchFile, urlOf } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { EmptyState, LoadError } from '../../components/empty-state.tsx';
import type { MenuItem } from '../../components/menu.tsx';
import { withQuery } from '../../components/navigate.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { safeName, saveBlob } from '../../components/save.ts';
import { showError, showToast } from '../../components/toast.tsx';
import { number } from '../../locales/format.ts';
import { lists, wishlist as words } from '../../locales/later-texts.ts';
import { LibraryBar } from '../../widgets/library/library-bar.tsx';
import { nameOf, OwnedShare, WishlistRow } from '../../widgets/wishlist/albums.tsx';
import { useWishlist } from '../../widgets/wishlist/use-wishlist.ts';

const PAGE_ROWS = 50;

async function saveCsv(): Promise<void> {
  const query = { profile: profile.value };
  saveBlob(await fetchFile(urlOf('GET /api/wishlist.csv', { query })), `wishlist-${safeName(query.profile)}.csv`);
}

async function setDismissed({ id, name }: { id: string; name: string }, dismissed: boolean): Promise<void> {
  const body = { profile: profile.value, id, dismissed };
  await api('POST /api/wishlist/dismiss', { body });
  const undo = (): Promise<unknown> => api('POST /api/wishlist/dismiss', { body: { ...body, dismissed: !dismissed } });
  showToast(dismissed ? words.removed(name) : words.restored(name), undo);
}

interface ContentProps {
  readonly list: WishlistJson;
  readonly q: string | undefined;
  readonly dismissed: boolean;
  readonly page: number;
}

function Content({ list, q, dismissed, page }: ContentProps): VNode {
  const { path, query } = useLocation();
  if (list.total + list.dismissed === 0) return <EmptyState title={words.none} text={words.noneMore} />;

  const listed = list.matching ?? (dismissed ? list.dismissed : list.total);
  const action = (row: WishlistAlbumJson): VNode => (
    <div class="line wrap">
      <Button onClick={() => void setDismissed({ id: row.id, name: nameOf(row) }, !dismissed).catch(showError)}>
        {dismissed ? words.putBack : words.notWanted}
      </Button>
      {row.artists?.length === 1 &&
        !row.wholeArtist &&
        row.artists.map((artist) => (
          <Button key={artist.id} onClick={() => void setDismissed(artist, true).catch(showError)}>
            {words.artistNotWanted}
          </Button>
        ))}
    </div>
  );
  const pageLink = (to: number, text: string): VNode => (
    <a class="button" href={withQuery(path, { ...query, page: String(to) })} onClick={() => scrollTo(0, 0)}>
      {text}
    </a>
  );
  return (
    <>
      <OwnedShare list={list} />
      <p class="soft">{words.about}</p>
      {!dismissed && !q && listed < list.total && <p class="soft">{words.onlyTop(listed)}</p>}
      {q && listed === 0 && <p role="status">{lists.noneWith(q)}</p>}
      <div>
        {list.albums.map((row) => (
          <WishlistRow key={row.id} row={row} {...(!lacksComputer() && { action: action(row) })} />
        ))}
      </div>
      <div class="line">
        {page > 1 && pageLink(page - 1, words.previous)}
        {page * PAGE_ROWS < listed && pageLink(page + 1, words.next)}
      </div>
    </>
  );
}

export function Wishlist(): VNode {
  const { path, query, route } = useLocation();
  const dismissed = query['dismissed'] !== undefined;
  const page = Math.max(1, parseInt(query['page'] ?? '') || 1);
  const q = query['q'];
  const { value: list, error } = useWishlist({ q, dismissed, limit: PAGE_ROWS, offset: (page - 1) * PAGE_ROWS });
  const choose = (change: Record<string, string | undefined>): void =>
    route(withQuery(path, { ...query, ...change, page: undefined }), true);
  const notWanted: MenuItem = {
    icon: 'close',
    text: words.notWanted,
    isChecked: dismissed,
    act: () => choose({ dismissed: dismissed ? undefined : '1' }),
  };
  return (
    <>
      <LibraryBar
        title={words.title}
        amount={list ? number(dismissed ? list.dismissed : list.total) : ''}
        field={{ label: words.filter, value: q ?? '', onInput: (text) => choose({ q: text || undefined }) }}
        filters={dismissed || list?.dismissed ? [notWanted] : []}
      >
        {!dismissed && Boolean(list?.total) && !lacksComputer() && (
          <Button onClick={() => void saveCsv().catch(showError)}>{words.save}</Button>
        )}
      </LibraryBar>
      <div class="wishlist" aria-busy={!list && !error}>
        {list ? <Content list={list} q={q} dismissed={dismissed} page={page} /> : error && <LoadError error={error} />}
      </div>
    </>
  );
}
