// Makes the downloads the app's source while no computer is in reach.
//
// The downloader reads the browser's store in two steps, and this file serves what it has so far:
// 1. `contents` has the downloaded lists and the ids of their audio. `listed` resolves then, and Home's shelf of
//    downloads can be shown.
// 2. `lists` is set once the audio has been read too. `ready` resolves then, songs can play, and the other requests
//    are answered.
import { batch, computed, effect, type ReadonlySignal, untracked } from '@preact/signals';
import { filterWishlist } from '../../../lib/user-data/wishlist-filter.ts';
import { isConnected } from '../../api/connection.ts';
import { changes, userDataChanged } from '../../api/live.ts';
import { downloaded, isFromDownloads, offline, ownerChanges, sourceChanges } from '../../api/offline.ts';
import { progressOf } from '../library/book-progress.ts';
import { storedChapters } from './chapters.ts';
import type { Downloader } from './downloader.ts';
import { StoredLibrary } from './library/library.ts';
import { listenerOf } from './library/listener.ts';
import { queryOf, routeFor } from './library/routes.ts';
import type { Owner } from './owner.ts';

const NOT_DOWNLOADED = { error: { code: 'NOT_DOWNLOADED', message: 'this is not downloaded' } };

/** This request fills Home's shelf of downloads. Its answer names no songs, so it needn't wait until they can play. */
const HOME_SHELF_PATH = '/api/history/recent';

/** Answers a GET request of the API from the store. @returns undefined if only a computer can answer it */
async function respond(path: string, { store, outbox }: Owner, library: StoredLibrary): Promise<Response | undefined> {
  const [, cover, song] = /^\/api\/(?:covers\/([^/?]+)|songs\/(\w+)\/lyrics)/.exec(path) ?? [];
  const id = cover ?? song;
  const blob = id && (await store.get(cover ? 'covers' : 'lyrics', id));
  if (blob && blob.size > 0) return new Response(blob);

  if (path.startsWith('/api/wishlist?') && queryOf(path)['dismissed'] !== 'true') {
    const list = await store.get('wishlist', '');
    return list && new Response(JSON.stringify({ ...list, ...filterWishlist(list.albums, queryOf(path)) }));
  }

  const [, albumId = ''] = /^\/api\/albums\/([\w-]+)\/chapters$/.exec(path) ?? [];
  if (library.album(albumId))
    return new Response(JSON.stringify({ files: await storedChapters(library.tracksOf(albumId), store) }));

  // Without downloads, an empty library would only hide that the computers are out of reach.
  const route = library.lists.size > 0 && routeFor(path);
  if (!route) return undefined;
  const answer = await route(library, async () => {
    const [remembered, liked] = await Promise.all([store.get('remembered', ''), store.get('liked', '')]);
    return { ...listenerOf(remembered, liked, outbox.all()), progressOf };
  });
  if (!answer) return new Response(JSON.stringify(NOT_DOWNLOADED), { status: 503 });

  const [, songId] = /^\/api\/songs\/(\w+)$/.exec(path) ?? [];
  const chapters = songId ? await store.get('chapters', songId) : undefined;
  return new Response(JSON.stringify(chapters?.length ? { ...answer, chapters } : answer));
}

type ActiveDownloader = ReadonlySignal<Downloader | undefined>;

/** Connects the current listener's downloads to the rest of the app. Call it once. */
export function serveFrom(downloader: ActiveDownloader): void {
  const library = computed(() => {
    const active = downloader.value;
    void active?.version.value;
    const lists = active?.lists.value;
    if (lists) return new StoredLibrary(lists, (id) => active.has(id));
    // The audio is still being read, so the results of the first step stand in.
    const contents = active?.contents.value;
    return new StoredLibrary(contents?.lists ?? [], (id) => contents?.audioIds.has(id) ?? false);
  });

  installHooks(downloader, library);
  updateSignals(downloader, library);
}

/** Installs the hooks of api/offline.ts, which answer requests and apply likes. */
function installHooks(downloader: ActiveDownloader, library: ReadonlySignal<StoredLibrary>): void {
  offline.respond = async (path) => {
    const active = downloader.peek();
    await (path.startsWith(HOME_SHELF_PATH) ? active?.listed : active?.ready);
    const response = active && (await respond(path, active.owner, library.peek()).catch(console.warn));
    // The listener may have changed meanwhile, and must not see the previous one's downloads.
    return response && active === downloader.peek() ? response : undefined;
  };

  offline.respondUnsaved = (path) => {
    const [, id] = /^\/api\/playlists\/(\w+)(?:\?|$)/.exec(path) ?? [];
    return id && downloader.peek()?.owner.outbox.isUnsaved(id) ? offline.respond?.(path) : undefined;
  };

  offline.setLiked = (ids, isLiked) => {
    if (library.peek().lists.size === 0) return;
    downloader.peek()?.owner.store.setLiked(ids, isLiked).catch(console.warn);
    if (!isConnected.peek()) changes.ownStars.value += 1;
  };

  offline.forgetLyrics = async (song) => downloader.peek()?.owner.store.delete('lyrics', [song]).catch(console.warn);

  offline.withUnsentLikes = (liked) =>
    listenerOf(undefined, [...liked], downloader.peek()?.owner.outbox.all() ?? []).liked;
}

/** Keeps the signals of api/offline.ts up to date. */
function updateSignals(downloader: ActiveDownloader, library: ReadonlySignal<StoredLibrary>): void {
  let previous: Downloader | undefined;
  downloader.subscribe((active) => {
    // The app may have cached answers from the previous listener's downloads, and has to drop them.
    if (previous?.hasLists.peek()) ownerChanges.value += 1;
    previous = active;
    // Likes, hidden songs and pins were requested before this store could answer.
    if (!isConnected.peek() || active?.owner.outbox.all().length) userDataChanged();
  });

  // Pages are marked as downloaded after the first step, but songs only once they can play.
  effect(() => {
    const canSongsPlay = downloader.value?.lists.value !== undefined;
    downloaded.value = canSongsPlay ? library.value : { songs: new Map(), pages: library.value.pages };
  });

  // Pages reload when the app switches to or from the downloads, and when those change while they are in use.
  effect(() => {
    const isUsed = !isConnected.value && library.value.lists.size > 0;
    if (!isUsed && !isFromDownloads.peek()) return;
    untracked(() =>
      batch(() => {
        isFromDownloads.value = isUsed;
        sourceChanges.value += 1;
        changes.catalog.value += 1;
      }),
    );
  });
}
