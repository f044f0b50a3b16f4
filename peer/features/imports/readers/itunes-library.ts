// Reads the Library.xml of iTunes and Apple Music.
import { PeerError } from '../../../../lib/errors.ts';
import { IMPORT_PLAYLISTS_MAX, IMPORT_SONGS_MAX } from '../../../../lib/limits.ts';
import { pathIn } from '../../../user-data/playlists/files/location.ts';
import { type ImportedSong, type ImportRecord, leftOut } from './records.ts';
import { countField, type Fields, fieldsOf, songOf, textField, timeField } from './fields.ts';
import { plistEntries } from './plist.ts';
import type { Reader } from './source.ts';

const NOT_MUSIC = ['Podcast', 'Movie', 'TV Show', 'Has Video'];
/** The program's own lists, and folders, which repeat the songs of the lists inside them. */
const NOT_PLAYLIST = ['Master', 'Distinguished Kind', 'Folder'];
const POINTS_PER_STAR = 20;

const isMusic = (track: Fields): boolean => !NOT_MUSIC.some((key) => track[key]) && track['Track Type'] !== 'URL';

function songIn(track: Fields): ImportedSong | undefined {
  if (!isMusic(track)) return undefined;
  const song = songOf({
    path: typeof track.Location === 'string' ? pathIn(track.Location) : undefined,
    title: track.Name,
    artist: track.Artist ?? track['Album Artist'],
    album: track.Album,
    track: track['Track Number'],
    durationMs: track['Total Time'],
  });
  return song && (track.Clean || track.Explicit) ? { ...song, advisory: track.Clean ? 'clean' : 'explicit' } : song;
}

/** iTunes computes the ratings of songs and albums from each other. A computed rating gives 0, like no rating. */
const starsIn = (track: Fields, key: string): number =>
  track[`${key} Computed`] ? 0 : Math.min(5, Math.round(countField(track[key]) / POINTS_PER_STAR));

/** Every track repeats the like and the rating of its album. @param seen those that earlier tracks gave */
function* albumRecordsOf(
  track: Fields,
  { album, artist: trackArtist = '' }: ImportedSong,
  seen: Set<string>,
): Generator<ImportRecord> {
  if (album === undefined) return;
  const albumArtist = textField(track['Album Artist']);
  const artist = albumArtist || trackArtist;
  const isFirst = (type: string): boolean =>
    seen.size < seen.add([type, track.Compilation ? albumArtist : artist, album].join('\n')).size;
  if ((track['Album Loved'] || track['Album Favorited']) && isFirst('like')) yield { type: 'likeAlbum', artist, album };
  const rating = starsIn(track, 'Album Rating');
  if (rating > 0 && isFirst('rating')) yield { type: 'rateAlbum', artist, album, rating };
}

function* recordsOf(track: Fields, song: ImportedSong): Generator<ImportRecord> {
  if (track.Loved || track.Favorited) yield { type: 'like', song };
  else if (track.Disliked) yield { type: 'hide', song };
  const rating = starsIn(track, 'Rating');
  if (rating > 0) yield { type: 'rating', song, rating };
  const at = timeField(track['Date Added']);
  if (at !== undefined) yield { type: 'dateAdded', song, at };
  const count = countField(track['Play Count']);
  if (count > 0) yield { type: 'playCount', song, count, lastAt: timeField(track['Play Date UTC']) };
}

export const itunesLibrary: Reader = {
  format: 'iTunes library',
  recognises: (head) => /^\s*</.test(head) && /<plist[\s>]/.test(head) && /<key>\s*Tracks\s*<\/key>/.test(head),
  async *read(source) {
    const songs = new Map<number, ImportedSong>();
    const albumMarks = new Set<string>();
    // Playlists wait until the end, since tools that sort the keys put them before the tracks.
    const playlists: { name: string; description: string; ids: number[] }[] = [];
    for await (const { section, item } of plistEntries(source)) {
      const song = section === 'Tracks' ? songIn(item) : undefined;
      if (song !== undefined) {
        if (songs.set(countField(item['Track ID']), song).size > IMPORT_SONGS_MAX)
          throw new PeerError('TOO_LARGE', `it has more than ${IMPORT_SONGS_MAX.toLocaleString('en')} songs`);
        yield* recordsOf(item, song);
        yield* albumRecordsOf(item, song, albumMarks);
      } else if (section === 'Tracks') {
        yield leftOut(isMusic(item) ? 'incomplete' : 'notMusic');
      } else if (section === 'Playlists' && !NOT_PLAYLIST.some((key) => item[key])) {
        const ids = [item['Playlist Items'] ?? []].flat().map((one) => countField(fieldsOf(one)['Track ID']));
        playlists.push({ name: textField(item.Name), description: textField(item.Description), ids });
        if (playlists.length > IMPORT_PLAYLISTS_MAX)
          throw new PeerError('TOO_LARGE', `it has more than ${IMPORT_PLAYLISTS_MAX.toLocaleString('en')} playlists`);
      }
    }
    for (const { ids, ...playlist } of playlists)
      yield { type: 'playlist', ...playlist, songs: ids.flatMap((id) => songs.get(id) ?? []) };
  },
};
