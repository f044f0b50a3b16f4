// The tags that a scrobbling service is told about a song.
import type { SongId } from '../../../lib/ids.ts';
import type { Millis } from '../../../lib/time.ts';
import type { Library } from '../../../storage/library/library.ts';
import { musicTestOf } from '../../../storage/library/music-test.ts';
import { UNKNOWN_ARTIST } from '../../../storage/library/tag-path.ts';
import { toSongJson } from '../../library/song-json.ts';

/** The unconfirmed plays that release 0.4 saved have no `mainArtist`, `artists` or `albumArtist`. */
export interface Track {
  readonly title: string;
  /** The whole credit, such as "Ada Reed, Bo Finch". */
  readonly artist: string;
  readonly mainArtist?: string | undefined;
  readonly artists?: readonly string[] | undefined;
  readonly album: string;
  /** The album's main artist. */
  readonly albumArtist?: string | undefined;
  readonly durationMs: Millis;
  readonly musicBrainzId?: string | undefined;
}

/** A duo keeps its own name, even if the tags also list its members. */
const mainArtistOf = (credit: string, [first]: readonly string[]): string =>
  first && (credit === '' || credit.startsWith(first)) ? first : credit;

/** @returns undefined if the song is unknown, is not music, or lacks a title or an artist */
export function trackOf(id: SongId, library: Library): Track | undefined {
  // A song in the trash has only an entry.
  const song = library.song(id) ?? library.entry(id);
  if (!song || !musicTestOf(library)(id)) return undefined;
  const { title, artist, album, albumArtist } = song.tags;
  if (!title || !artist || artist === UNKNOWN_ARTIST) return undefined;
  const json = toSongJson(id, { library, isOnline: () => true, withHolders: false });
  const albumArtists = json?.albumArtists?.map(({ name }) => name) ?? [];
  return {
    title,
    artist,
    mainArtist: mainArtistOf(artist, song.credit.names),
    artists: song.credit.names,
    album,
    albumArtist: (album && mainArtistOf(albumArtist, albumArtists)) || undefined,
    durationMs: song.durationMs,
    musicBrainzId: json?.musicBrainzId,
  };
}
