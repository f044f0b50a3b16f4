// Decides what an edit writes for each song, so that it never splits an album by accident. Every edit goes through this,
// whether it comes from a form, a command or the API.
//
// 1. A song whose artist is edited stays on its album, because the edit records the album's artist.
// 2. Once the album's artist has been replaced in all their songs, the album gets the new artist too. That may take
//    several edits.
// 3. A new album artist for a whole album also replaces the old one in the songs' credits, and leaves guests alone. That
//    may take several edits too, because a request holds only so many songs.
// 4. An album that only its year and track numbers hold together (scattered-albums.ts) gets its artist written down.
// 5. A song that gets the name of an album by its own artist joins that album, if its album artist has none of that name.
import { groupBy } from '../../lib/collections/group-by.ts';
import type { SongId } from '../../lib/ids.ts';
import { TAG_CHARACTERS_MAX } from '../../lib/limits.ts';
import { plainName, splitDisc } from '../../lib/music/names.ts';
import type { Album, LibrarySong } from '../../storage/library/album-artist-genre.ts';
import type { Correction } from '../../storage/library/correction.ts';
import { ownAlbumCredit } from '../../storage/library/grouping/folder-album.ts';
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
  /** The album that has or had an id. */
  readonly albumOf: (id: string) => Album | undefined;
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

/** The songs whose credits follow a new album artist, because it corrects the old one's name. They include those that
 *  earlier edits have taken ahead. If the songs join another album or become a compilation, they are still by the same
 *  artist. */
function songsToRecredit(
  albumArtist: string,
  edit: Edit,
  { album, songs }: Selection,
  context: EditContext,
): readonly LibrarySong[] {
  if (albumArtist === '' || isVarious(albumArtist)) return [];
  const hasNewArtist = (song: LibrarySong): boolean => context.correctionOf(song.id)?.albumArtist === albumArtist;
  if (![...album.songs].every((song) => songs.has(song) || hasNewArtist(song))) return [];

  const joined = context.albumOf(albumIdOf(albumArtist, edit.album ?? album.name));
  const others = joined === undefined || joined.id === album.id ? [] : [...joined.songs];

  const originOf = (song: LibrarySong): string => keptAlbumArtistOf(song, context.correctionOf(song.id));
  const origin = originOf([...songs][0] as LibrarySong);
  const wentAhead = others.every((song) => hasNewArtist(song) && originOf(song) === origin);
  return wentAhead && album.songs.size + others.length > 1 ? [...album.songs, ...others] : [];
}

/** The name that a new album artist replaces. A podcast takes the artist of most of its episodes, so it may have the new
 *  name already while the last ones still have the old. */
function replacedArtistOf(albumArtist: string, { album, songs }: Selection): string {
  const first = [...songs][0] as LibrarySong;
  if (first.albumCredit.text !== albumArtist) return first.albumCredit.text;
  const own = ownAlbumCredit(first).text;
  const credited = [...album.songs].filter(({ credit }) => isSameName(credit.text, own));
  return 2 * credited.length > album.songs.size ? own : albumArtist;
}

/** The artist of the album that songs join under a new album name, if that is their own artist and not their album's. */
function joinedArtistOf(name: string, { album, songs }: Selection, context: EditContext): string | undefined {
  const { credit, albumCredit } = [...songs][0] as LibrarySong;
  const isOtherAlbumOf = (artist: string): boolean => {
    const id = albumIdOf(artist, splitDisc(name).album);
    return id !== album.id && context.albumOf(id)?.id === id;
  };
  const isByOneArtist = [...songs].every((song) => isSameName(song.credit.text, credit.text));
  return isByOneArtist && isOtherAlbumOf(credit.text) && !isOtherAlbumOf(albumCredit.text) ? credit.text : undefined;
}

/** A song's credit with one artist replaced. Undefined if it doesn't name them. */
function creditWith({ credit }: LibrarySong, { old, artist }: { old: string; artist: string }): string | undefined {
  if (isSameName(credit.text, old)) return artist;
  const name = credit.names.find((each) => isSameName(each, old));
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

  const isMoving = edit.album !== undefined && !isSameName(splitDisc(edit.album).album, album.name);
  if (artist !== undefined && albumArtist === undefined) {
    const all = isMoving ? [...songs] : [...album.songs];
    if (edit.album !== '' && renamesAlbumArtist(artist, { songs, all }, context))
      for (const song of all) add(song, { albumArtist: artist });
  }

  if (artist === undefined && albumArtist !== undefined) {
    const old = replacedArtistOf(albumArtist, selection);
    for (const song of songsToRecredit(albumArtist, edit, selection, context)) {
      const credit = creditWith(song, { old, artist: albumArtist });
      if (credit !== undefined) add(song, { artist: credit });
    }
  }

  if (artist === undefined && albumArtist === undefined && isMoving && edit.album) {
    const joinedArtist = joinedArtistOf(edit.album, selection, context);
    if (joinedArtist !== undefined) for (const song of songs) add(song, { albumArtist: joinedArtist });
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
      for (const id of idsByTrack.get(track) ?? [track.id])
        plan.set(id, { ...plan.get(id), ...fields, keptAlbumArtist });
    }
  }
  return plan;
}
