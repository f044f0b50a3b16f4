// The albums that the current person played or liked in other apps, and that the library lacks.
import type { VNode } from 'preact';
import { useLocation } from 'preact-iso';
import type { WishlistAlbumJson } from '../../../lib/api/wishlist.ts';
import { api, fetchFile, urlOf } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { EmptyState, LoadError } from '../../components/empty-state.tsx';
import { FilterField } from '../../components/filter-field.tsx';
import { withQuery } from '../../components/navigate.ts';
import { needsComputer } from '../../components/needs-computer.tsx';
import { safeName, saveBlob } from '../../components/save.ts';
import { showError, showToast } from '../../components/toast.tsx';
import { number } from '../../locales/format.ts';
import { lists, wishlist as words } from '../../locales/later-texts.ts';
import { currentIf } from '../../widgets/layout/places.ts';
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

function Content(): VNode {
  const { path, query } = useLocation();
  const dismissed = query['dismissed'] !== undefined;
  const page = Math.max(1, parseInt(query['page'] ?? '') || 1);
  const q = query['q'];
  const { value: list, error } = useWishlist({ q, dismissed, limit: PAGE_ROWS, offset: (page - 1) * PAGE_ROWS });
  if (list === undefined) return error === undefined ? <div aria-busy="true" /> : <LoadError error={error} />;
  if (list.total + list.dismissed === 0) return <EmptyState title={words.none} text={words.noneMore} />;

  const listed = list.matching ?? (dismissed ? list.dismissed : list.total);
  const action = (row: WishlistAlbumJson): VNode => (
    <div class="line wrap">
      <Button {...needsComputer(() => setDismissed({ id: row.id, name: nameOf(row) }, !dismissed).catch(showError))}>
        {dismissed ? words.putBack : words.notWanted}
      </Button>
      {row.artists?.length === 1 &&
        !row.wholeArtist &&
        row.artists.map((artist) => (
          <Button key={artist.id} {...needsComputer(() => setDismissed(artist, true).catch(showError))}>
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
      <div class="line wrap">
        <a class="chip" href={path} aria-current={currentIf(!dismissed)}>
          {words.wanted} ({number(list.total)})
        </a>
        {(dismissed || list.dismissed > 0) && (
          <a class="chip" href={`${path}?dismissed=1`} aria-current={currentIf(dismissed)}>
            {words.notWanted} ({number(list.dismissed)})
          </a>
        )}
        {!dismissed && <Button {...needsComputer(() => saveCsv().catch(showError))}>{words.save}</Button>}
      </div>
      {!dismissed && !q && listed < list.total && <p class="soft">{words.onlyTop(listed)}</p>}
      {q && listed === 0 && <p role="status">{lists.noneWith(q)}</p>}
      <div>
        {list.albums.map((row) => (
          <WishlistRow key={row.id} row={row} action={action(row)} />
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
  const filter = (q: string): void => route(withQuery(path, { ...query, q: q || undefined, page: undefined }), true);
  return (
    <div class="wishlist">
      <h1>{words.title}</h1>
      <FilterField label={words.filter} value={query['q'] ?? ''} onInput={filter} />
      <Content />
    </div>
  );
}
