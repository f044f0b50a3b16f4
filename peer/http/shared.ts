// Helpers that several subjects' handlers share.
import type { WrittenJson } from '../../lib/api/fields.ts';
import type { MissingJson, SongJson } from '../../lib/api/songs.ts';
import { LazyList } from '../../lib/collections/lazy-list.ts';
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import { HTTP_PAGE_SONGS_MAX } from '../../lib/limits.ts';
import type { Core } from '../core/core.ts';
import type { LibraryApi, Page } from '../library/browse.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { Thing } from '../user-data/mark-records.ts';
import type { People } from '../user-data/user-data.ts';
import type { RequestScope } from './auth/request-scope.ts';

/** The part of a call with which songs are looked up. */
export interface ScopedCall {
  readonly core: Core;
  readonly scope: RequestScope;
}

/** Reads user data about songs. Which ids belong together is only known once the catalog has caught up. Logins and
 *  other data use `core.people`, so that they don't wait for a large catalog to load. */
export async function songData<T>(core: Core, read: (people: People) => T): Promise<T> {
  await (await core.session()).catalog.settled();
  return core.people(read);
}

export const written = async (write: Promise<Acknowledgement>): Promise<WrittenJson> => ({ acknowledged: await write });

/** @throws PeerError NOT_FOUND if there is no value */
export function found<T>(value: T | null | undefined, what: string): T {
  if (value === null || value === undefined) throw new PeerError('NOT_FOUND', `there is no such ${what}`);
  return value;
}

/** Tags the ids in a request as songs, albums, artists or genres. */
export const thingsOf = <What extends Thing['what']>(
  what: What,
  ids: readonly string[] = [],
): readonly { readonly what: What; readonly id: string }[] => ids.map((id) => ({ what, id }));

/** Adds the names that are stored with a like, a rating or something hidden. A song gets none, because its title comes
 *  from the library.
 *  @throws PeerError NOT_FOUND for albums, artists and genres that have no songs in `library` */
export async function withNames<T extends Thing>(library: LibraryApi, things: readonly T[]): Promise<readonly T[]> {
  return Promise.all(
    things.map(async (thing) => {
      if (thing.what === 'song') return thing;
      const known =
        thing.what === 'genre'
          ? (await library.genre(thing.id, { limit: 0, offset: 0 }))?.genre
          : thing.what === 'album'
            ? (await library.album(thing.id))?.album
            : (await library.artist(thing.id))?.artist;
      if (known) return { ...thing, id: known.id, name: known.name };
      throw new PeerError('NOT_FOUND', `no songs found for ${thing.what} ${thing.id}`);
    }),
  );
}

export const pageOf = <T>(
  all: readonly T[],
  { limit = HTTP_PAGE_SONGS_MAX, offset = 0 }: Partial<Page>,
): readonly T[] => all.slice(offset, offset + limit);

interface SongEntry {
  readonly songId: SongId;
}

type WithSong<T> = T & { readonly song: SongJson | null; readonly missing?: MissingJson };

/** Returns a function that gives the last known tags of a song whose files are gone. Nothing records which library such
 *  a song was in, so a person with a limit gets none. */
export async function lastKnownTags({ core, scope }: ScopedCall): Promise<(id: SongId) => MissingJson | undefined> {
  if (scope.limit) return () => undefined;

  const { recordings } = (await core.session()).catalog;
  return (id) => {
    const tags = recordings.missing(id);
    return tags && { artist: tags.artist, title: tags.title, album: tags.album, durationMs: tags.durationMs };
  };
}

/** Returns a function that adds to each entry its song, or null if that is missing or outside the limit.
 *  @param withTags whether to add the last known tags of songs whose files are gone */
export async function songAdder(
  call: ScopedCall,
  { withTags }: { readonly withTags: boolean },
): Promise<<T extends SongEntry>(entries: readonly T[]) => Promise<WithSong<T>[]>> {
  const read = await call.scope.songs.reader();
  const tagsOf = withTags ? await lastKnownTags(call) : undefined;

  return async (entries) => {
    const songs = await read(entries.map(({ songId }) => songId));
    return entries.map((entry, i) => {
      const shown = Object.assign({}, entry, { song: songs[i] ?? null });
      const missing = shown.song === null ? tagsOf?.(entry.songId) : undefined;
      return missing ? { ...shown, missing } : shown;
    });
  };
}

export const withSongs = async <T extends SongEntry>(
  call: ScopedCall,
  entries: readonly T[],
): Promise<LazyList<WithSong<T>>> => LazyList.from(entries).mapSlices(await songAdder(call, { withTags: false }));

export const withSongsOrTags = async <T extends SongEntry>(
  call: ScopedCall,
  entries: readonly T[],
): Promise<LazyList<WithSong<T>>> => LazyList.from(entries).mapSlices(await songAdder(call, { withTags: true }));
