// Decides what an edit writes for each song, so that it never splits an album by accident. Every edit goes through this,
// whether it comes from a form, a command or the API.
//
// 1. A song whose artist is edited stays on its album, because the edit records the album's artist.
// 2. Once the album's artist has been replaced in all their songs, the album gets the new artist too. That may take
//    several edits.
// 3. A new album artist for a whole album also replaces the old one in the songs' credits, and leaves guests alone.
// 4. An album that only its year and track numbers hold together (scattered-albums.ts) gets its artist written down.
import { groupBy } from '../../lib/collections/group-by.ts';
import type { SongId } from '../../lib/ids.ts';
import { TAG_CHARACTERS_MAX } from '../../lib/limits.ts';
import { plainName, splitDisc } from '../../lib/music/names.ts';
import type { Album, LibrarySong } from '../../storage/library/album-artist-genre.ts';
import type { Correction } from '../../storage/library/correction.ts';
import { isInMergedAlbum } from '../../storage/library/grouping/versions.ts';
import { albumIdOf, isVarious } from '../../storage/library/names.ts';
import { COLUMN } from '../../storage/library/table/columns.ts';

export type Edit = Pick<
  Correction,
  'title' | 'artist' | 'albumArtist' | 'album' | 'disc' | 'track' | 'year' | 'genre' | 'cover'
>;

export type PlannedEdit = Edit & Pick<Correction, 'keptAlbumArtist' | 'inferredArtist'>;

export interface EditContext {
  /** The listed track for any id of a song. */
  readonly trackOf: (song: SongId) => LibrarySong | undefined;
  readonly correctionOf: (song: SongId) => Correction | undefined;
  /** The current id of the album that has or had an id. */
  readonly currentAlbumId: (id: string) => string | undefined;
}

/** The edited songs of one album. */
interface Selection {
  readonly album: Album;
  readonly songs: ReadonlySet<LibrarySong>;
}

const isSameName = (a: string, b: string): boolean => plainName(a) === plainName(b);
const isByAlbumArtist = ({ credit, albumCredit }: LibrarySong): boolean => isSameName(credit.text, albumCredit.text);

/** The album's artist before any of these edits, to which undoing them returns. A merge has its own record of that. */
function keptAlbumArtistOf(song: LibrarySong, correction: Correction | undefined): string {
  if (correction?.albumArtist !== undefined && correction.albumArtist === song.albumTags.artist)
    return correction.keptAlbumArtist ?? '';
  return isInMergedAlbum(song) ? '' : song.albumCredit.text;
}

/** Whether giving these songs a new artist makes it their album's artist. @param all the songs that share the album
 *  afterwards */
function renamesAlbumArtist(
  artist: string,
  { songs, all }: { readonly songs: ReadonlySet<LibrarySong>; readonly all: readonly LibrarySong[] },
  context: EditContext,
): boolean {
  const edited = [...songs];
  const albumArtist = (edited[0] as LibrarySong).albumCredit.text;
  if (artist === '' || artist === albumArtist) return false;
  // An album without an artist has none to keep, and would fall apart.
  if (albumArtist === '') return true;

  const others = all.filter((song) => !songs.has(song) && song.credit.text !== artist);
  const wasInferred = edited.some((song) => !song.namesAlbumArtist);
  if (wasInferred && others.length === 0 && edited.length === all.length) return true;
  if (!edited.some(isByAlbumArtist) || others.some(isByAlbumArtist)) return false;

  const renamed = all.filter((song) => songs.has(song) || context.correctionOf(song.id)?.artist === artist);
  return 2 * renamed.length > all.length;
}

/** Whether a new album artist is a correction of the old one's name. If the songs join another album or become a
 *  compilation, they are still by the same artist. */
function isCorrectedName(albumArtist: string, edit: Edit, { album, songs }: Selection, context: EditContext): boolean {
  if (albumArtist === '' || isVarious(albumArtist) || songs.size < Math.max(2, album.songs.size)) return false;
  const joined = context.currentAlbumId(albumIdOf(albumArtist, edit.album ?? album.name));
  return joined === undefined || joined === album.id;
}

/** A song's credit with its album's artist replaced. Undefined if it doesn't name them. */
function creditWith(artist: string, song: LibrarySong): string | undefined {
  const { credit, albumCredit } = song;
  if (isByAlbumArtist(song)) return artist;
  const name = credit.names.find((each) => isSameName(each, albumCredit.text));
  const text = name && credit.text.includes(name) ? credit.text.replace(name, () => artist) : undefined;
  return text !== undefined && text.length <= TAG_CHARACTERS_MAX ? text : undefined;
}

function planForAlbum(edit: Edit, selection: Selection, context: EditContext): Map<LibrarySong, PlannedEdit> {
  const { album, songs } = selection;
  const plan = new Map<LibrarySong, PlannedEdit>();
  const add = (song: LibrarySong, fields: PlannedEdit): void => void plan.set(song, { ...plan.get(song), ...fields });
  const { artist, albumArtist } = edit;

  for (const song of songs) {
    // "Live (Disc 2)" may be the only sign of the disc.
    const { disc } = splitDisc(song.albumTags.name);
    const losesDisc = edit.album !== undefined && disc > 0 && splitDisc(edit.album).disc === 0;
    add(song, losesDisc ? { disc, ...edit } : edit);
  }

  if (artist !== undefined && albumArtist === undefined) {
    const isMoving = edit.album !== undefined && !isSameName(splitDisc(edit.album).album, album.name);
    const all = isMoving ? [...songs] : [...album.songs];
    if (edit.album !== '' && renamesAlbumArtist(artist, { songs, all }, context))
      for (const song of all) add(song, { albumArtist: artist });
  }

  if (artist === undefined && albumArtist !== undefined && isCorrectedName(albumArtist, edit, selection, context)) {
    for (const song of songs) {
      const credit = creditWith(albumArtist, song);
      if (credit !== undefined) add(song, { artist: credit });
    }
  }

  if ([...album.songs].some((song) => song.cell(COLUMN.joinedAlbum) !== 0))
    for (const song of album.songs) add(song, { inferredArtist: song.albumCredit.text });
  return plan;
}

/** What to write for each track. This may include other songs of the edited songs' albums. */
export function planEdit(songs: readonly SongId[], edit: Edit, context: EditContext): Map<SongId, PlannedEdit> {
  const plan = new Map<SongId, PlannedEdit>();
  for (const [album, ids] of groupBy(songs, (id) => context.trackOf(id)?.album?.of)) {
    if (!album) {
      for (const id of ids) plan.set(id, edit);
      continue;
    }

    const idsByTrack = groupBy(ids, (id) => context.trackOf(id) as LibrarySong);
    for (const [track, fields] of planForAlbum(edit, { album, songs: new Set(idsByTrack.keys()) }, context)) {
      const keptAlbumArtist = keptAlbumArtistOf(track, context.correctionOf(track.id));
      for (const id of idsByTrack.get(track) ?? [track.id]) plan.set(id, { ...fields, keptAlbumArtist });
    }
  }
  return plan;
}
