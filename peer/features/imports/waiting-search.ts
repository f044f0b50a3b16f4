// Looks in the library for the music that imports named but didn't find. An import's record is stored in parts. Only
// hashes of a part's artist names stay in memory, and the part is read again when one of those artists changes in the
// library.
import { setImmediate } from 'node:timers/promises';
import { remembering } from '../../../lib/collections/remembering.ts';
import { contentId, type SongId } from '../../../lib/ids.ts';
import type { Library } from '../../../storage/library/library.ts';
import { artistIdOf } from '../../../storage/library/names.ts';
import { hasClearedPlays } from '../../user-data/imported-plays.ts';
import {
  isListening,
  isWaitingEntry,
  type MissingSong,
  slices,
  type WaitingEntry,
} from '../../user-data/imports/entries.ts';
import type { ChangingPart } from '../../user-data/imports/past-imports.ts';
import { allKeysOf, artistsByName, keysOf } from '../../user-data/playlists/files/artist-names.ts';
import type { PlaylistEntry } from '../../user-data/playlists/files/entries.ts';
import type { People } from '../../user-data/user-data.ts';
import type { ImportOptions } from './import.ts';
import { albumsNamed, artistsNamed } from './named-things.ts';

export interface Found {
  /** The keys of the parts in which something was found. */
  readonly keys: Set<string>;
  /** By `wantedKey`. */
  readonly songs: Map<string, SongId>;
  /** The tracks of those songs. A recording may be on several albums, each with its own date added. */
  readonly tracks: Map<string, SongId>;
  /** The ids of the albums or artists that fit a like or rating, by `wantedKey`. */
  readonly named: Map<string, readonly string[]>;
}

export interface SearchOptions extends Pick<ImportOptions, 'match'> {
  readonly people: People;
}

interface Searched {
  /** The version of the library that had none of the part's music. */
  version: number;
  /** Hashes of the artists that the part is waiting for. Undefined if a song by any artist might fit. */
  readonly artists: Uint32Array | undefined;
}

/** This many parts hold a few thousand songs. The matcher goes through this computer's paths once for each batch. */
const PARTS_AT_ONCE = 150;

const hash = (name: string): number => Number.parseInt(contentId('artist', name).slice(0, 8), 16);
const artistOf = (entry: WaitingEntry): string => ('tags' in entry ? entry.tags : entry).artist;
const needsArtist = (entry: WaitingEntry): boolean => artistOf(entry) !== '' && !('path' in entry);

function described({ tags, path, track, advisory, sizeBytes }: MissingSong): PlaylistEntry {
  const { artist, title, album, durationMs } = tags;
  const fields = Object.entries({ artist, title, album, durationMs, path, track, advisory, sizeBytes });
  return Object.fromEntries(fields.filter(([, value]) => value));
}

/** Equal for the entries that wait for the same thing. */
export const wantedKey = (entry: WaitingEntry): string =>
  JSON.stringify('tags' in entry ? described(entry) : [entry.artist, entry.album]);

function artistHashes(entries: readonly WaitingEntry[]): Uint32Array | undefined {
  if (!entries.every(needsArtist)) return undefined;
  const names = [...new Set(entries.map(artistOf))].flatMap((name) => [artistIdOf(name), ...keysOf(name)]);
  return Uint32Array.from(names, hash);
}

export class WaitingSearch {
  readonly #options: SearchOptions;
  /** A part that changes is a new object, so it is searched again. */
  readonly #searched = new WeakMap<ChangingPart, Searched>();

  constructor(options: SearchOptions) {
    this.#options = options;
  }

  async find(parts: readonly ChangingPart[], library: Library, signal: AbortSignal): Promise<Found> {
    const found: Found = { keys: new Set(), songs: new Map(), tracks: new Map(), named: new Map() };
    const { version } = library;
    for (const some of slices(this.#due(parts, library), PARTS_AT_ONCE)) {
      if (signal.aborted) break;
      const waiting = new Map<ChangingPart, WaitingEntry[]>();
      for (const part of some) waiting.set(part, await this.#entriesOf(part));
      await this.#match([...waiting.values()].flat(), library, found);
      for (const [part, entries] of waiting) {
        if (entries.map(wantedKey).some((key) => found.songs.has(key) || found.named.has(key)))
          found.keys.add(part.key);
        else this.#searched.set(part, { version, artists: artistHashes(entries) });
        await setImmediate();
      }
    }
    return found;
  }

  /** The parts whose music may have arrived since they were last searched. */
  #due(parts: readonly ChangingPart[], library: Library): ChangingPart[] {
    const changedSince = remembering((version: number) => {
      const artists = library.changesSince(version)?.artists;
      return artists && new Set([...artists].flatMap((artist) => [artist.id, ...allKeysOf(artist)]).map(hash));
    });
    return parts.filter((part) => {
      const searched = this.#searched.get(part);
      if (searched?.version === library.version || searched?.artists?.length === 0) return false;
      const changed = searched && changedSince(searched.version);
      if (!changed || !searched.artists || searched.artists.some((artist) => changed.has(artist))) return true;
      searched.version = library.version;
      return false;
    });
  }

  async #entriesOf({ key }: ChangingPart): Promise<WaitingEntry[]> {
    const { people } = this.#options;
    const { current } = await people.imports.read(key);
    if (!current) return [];
    const entries = current.entries.filter(isWaitingEntry);
    return hasClearedPlays(current, people) ? entries.filter((entry) => !isListening(entry)) : entries;
  }

  async #match(entries: readonly WaitingEntry[], library: Library, found: Found): Promise<void> {
    const among = { library, artistsByKey: await artistsByName(library) };
    const songs = new Map<string, PlaylistEntry>();
    for (const entry of entries) {
      if ('tags' in entry) {
        songs.set(wantedKey(entry), described(entry));
        continue;
      }
      const { artist, album } = entry;
      const fitting = album === undefined ? artistsNamed(artist, among) : albumsNamed({ artist, album }, among);
      const ids = fitting.map(({ id }) => id);
      if (ids.length > 0) found.named.set(wantedKey(entry), ids);
    }
    const matches = await this.#options.match([...songs.values()]);
    for (const [i, key] of [...songs.keys()].entries()) {
      if (!matches[i]) continue;
      found.songs.set(key, library.recordings.idToStore(matches[i]));
      found.tracks.set(key, library.recordings.trackOf(matches[i]));
    }
  }
}
