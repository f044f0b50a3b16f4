// Writes the entries of album lists for music apps. An entry adds up all songs of its album, and apps load the same few
// lists again and again, so recent entries are cached as text. They include the person's own likes and plays, so they
// last only until the library or the user data changes.
import { LRUCache } from 'lru-cache';
import { LazyList } from '../../../lib/collections/lazy-list.ts';
import type { Album } from '../../../storage/library/album-artist-genre.ts';
import { toAlbumJson } from '../../library/album-json.ts';
import { scopeKey } from '../../library/libraries.ts';
import type { People } from '../../user-data/user-data.ts';
import { Written } from '../body/parts.ts';
import type { Call } from './endpoint.ts';
import { albumShown, folderOf } from './to-subsonic.ts';
import { xmlElementOf } from './format/xml.ts';

/** Some 3,000 entries. */
const KEPT_CHARACTERS_MAX = 1_500_000;
/** An album that isn't cached costs as much as several songs. */
const ALBUMS_PER_SLICE = 16;

/** The protocol's older calls list albums as folders. */
export type AlbumForm = 'album' | 'folder';

const caches = new WeakMap<People, { readonly state: string; readonly entries: LRUCache<string, string> }>();

function entriesOf(people: People, libraryVersion: number): LRUCache<string, string> {
  const state = `${libraryVersion} ${people.version}`;
  const known = caches.get(people);
  if (known?.state === state) return known.entries;

  const entries = new LRUCache<string, string>({
    maxSize: KEPT_CHARACTERS_MAX,
    sizeCalculation: ({ length }) => length,
  });
  caches.set(people, { state, entries });
  return entries;
}

/** The value of the field `album`. */
export async function albumEntries(
  { peer, who: { profile }, scope, format }: Call,
  albums: readonly Album[],
  form: AlbumForm,
): Promise<Written> {
  const { catalog, people } = await peer.session();
  await people.settled();
  const library = await catalog.library();
  const { limit } = scope;
  const isXml = format.kind === 'xml';
  const kind = ` ${form} ${format.kind} ${profile} ${scopeKey(limit)}`;

  function write(some: readonly Album[]): string[] {
    const entries = entriesOf(people, library.version);
    const texts: string[] = [];
    for (const album of some) {
      if (album.isEmpty) continue;

      const key = album.id + kind;
      let text = entries.get(key);
      if (text === undefined) {
        const shown = albumShown({ people, profile, library, limit }, toAlbumJson(album, library, limit));
        const entry = form === 'folder' ? folderOf(shown) : shown;
        entries.set(key, (text = isXml ? xmlElementOf('album', entry) : JSON.stringify(entry)));
      }
      texts.push(text);
    }
    return texts;
  }

  return Written.list(LazyList.from(albums, ALBUMS_PER_SLICE).mapSlices(write), { isXml });
}
