// Decides which album and track each entry of the song table belongs to. After a change, the affected folders and
// albums are grouped again from scratch, so the result depends only on the entries and never on their order of arrival.
import type { LibrarySong } from '../album-artist-genre.ts';
import { splitDisc } from '../../../lib/music/names.ts';
import { type AlbumId, albumIdOfKey, albumKeyOf } from '../names.ts';
import type { JoinedAlbum } from '../spoken/joined-folder.ts';
import { SpokenFolders } from '../spoken/shared-folders.ts';
import { COLUMN } from '../table/columns.ts';
import type { SongTable } from '../table/song-table.ts';
import { positionCellsOf } from '../track-order.ts';
import { albumsAmong } from './album-ids.ts';
import { albumCreditsIn, ownAlbumCredit } from './folder-album.ts';
import { joinedCreditsOf, NAMESAKE_SONGS_MAX } from './scattered-albums.ts';
import { tracksOf } from './tracks.ts';

export class Grouping {
  readonly #table: SongTable;
  readonly #onTrack: (encodings: readonly LibrarySong[]) => void;
  readonly #spokenFolders: SpokenFolders;
  // These four sets hold the keys of the groups that `regroup` has yet to work on.
  readonly #folders = new Set<number>();
  /** Values of `albumAndYear`. */
  readonly #namesakes = new Set<number>();
  readonly #albums = new Set<number>();
  /** Songs on no album are grouped with those that have the same tags. */
  readonly #singles = new Set<number>();

  /** @param onTrack gets the encodings of every track that may have changed, the best first */
  constructor(table: SongTable, onTrack: (encodings: readonly LibrarySong[]) => void) {
    this.#table = table;
    this.#onTrack = onTrack;
    this.#spokenFolders = new SpokenFolders(table);
  }

  /** Notes a new entry for `regroup`, unless it is the whole file of a cue sheet. An entry with no album and only
   *  vague tags can't be grouped with others, so it becomes a track at once. */
  added(song: LibrarySong): void {
    if (song.is('image')) return;
    const hasAlbum = song.albumTags.name !== '';
    if (hasAlbum && song.cell(COLUMN.folder) === 0) this.#credit(song, this.#numberOf(ownAlbumCredit(song)));
    if (hasAlbum || song.cell(COLUMN.match) !== 0) this.removing(song);
    else this.#onTrack([song]);
  }

  /** Marks the groups that an entry is in as changed. `added` needs the same for a new entry. */
  removing(song: LibrarySong): void {
    this.#spokenFolders.touch(song);
    this.#folders.add(song.cell(COLUMN.folder));
    this.#namesakes.add(song.cell(COLUMN.albumAndYear));
    this.#albums.add(song.cell(COLUMN.albumKey));
    if (song.albumTags.name === '') this.#singles.add(song.cell(COLUMN.match));
  }

  /** Groups whatever has changed. Yields the number of entries after each group, so the caller can take breaks. */
  *regroup(): Generator<number> {
    for (const joined of this.#spokenFolders.joins()) yield this.#joinSpoken(joined);
    for (const folder of drain(this.#folders)) {
      const songs = this.#table.having('folder', folder);
      for (const [song, credit] of albumCreditsIn(songs)) {
        this.#setFolderCredit(song, this.#numberOf(credit));
        this.#namesakes.add(song.cell(COLUMN.albumAndYear));
      }
      yield songs.length;
    }
    for (const albumAndYear of drain(this.#namesakes)) yield this.#joinFolders(albumAndYear);
    for (const key of drain(this.#albums)) {
      const songs = this.#table.having('albumKey', key);
      const base = albumIdOfKey(this.#table.columns.texts.at(key));
      for (const album of albumsAmong(songs, base)) {
        const concertOf = this.#table.columns.texts.numberOf(album.concertOf ?? '');
        for (const song of album.songs) {
          this.#table.update(song, 'namedByTitle', Number(album.isNamedByTitle));
          this.#table.update(song, 'concertOf', concertOf);
        }
        this.#groupTracks(album.songs, album.id);
      }
      yield songs.length;
    }
    for (const match of drain(this.#singles)) {
      const songs = this.#table
        .having('match', match)
        .filter((song) => song.albumTags.name === '' && !song.is('image'));
      this.#groupTracks(songs, '');
      yield songs.length;
    }
  }

  #numberOf(credit: LibrarySong['credit']): number {
    return this.#table.columns.credits.numberOf(credit);
  }

  /** Joins the files of a book's or show's folder. The later steps leave those alone. @returns the number of entries */
  #joinSpoken(joined: ReadonlyMap<LibrarySong, JoinedAlbum | undefined>): number {
    for (const [song, album] of joined) {
      const name = this.#table.columns.texts.numberOf(album?.name ?? '');
      const credit = this.#numberOf(album?.credit ?? ownAlbumCredit(song));
      if (name === song.cell(COLUMN.joinedName) && (name === 0 || credit === song.cell(COLUMN.albumCredit))) continue;

      this.#table.update(song, 'joinedName', name);
      this.#move(song, credit);
      this.#folders.add(song.cell(COLUMN.folder));
    }
    return joined.size;
  }

  #setFolderCredit(song: LibrarySong, credit: number): void {
    this.#table.update(song, 'joinedAlbum', 0);
    this.#table.update(song, 'folderCredit', 0);
    this.#credit(song, credit);
  }

  /** Undoes the joins among the albums of one name and year, and makes them again. @returns the number of entries */
  #joinFolders(albumAndYear: number): number {
    for (const song of this.#table.having('joinedAlbum', albumAndYear))
      this.#setFolderCredit(song, song.cell(COLUMN.folderCredit));

    const songs = this.#table.having('albumAndYear', albumAndYear, NAMESAKE_SONGS_MAX + 1);
    if (songs.length > NAMESAKE_SONGS_MAX) return songs.length;

    const folderOf = (song: LibrarySong): LibrarySong[] => this.#table.having('folder', song.cell(COLUMN.folder));
    for (const [song, credit] of joinedCreditsOf(songs, folderOf)) {
      this.#table.update(song, 'joinedAlbum', albumAndYear);
      this.#table.update(song, 'folderCredit', song.cell(COLUMN.albumCredit));
      this.#credit(song, this.#numberOf(credit));
    }
    return songs.length;
  }

  #credit(song: LibrarySong, credit: number): void {
    const isUnchanged = song.cell(COLUMN.albumKey) !== 0 && song.cell(COLUMN.albumCredit) === credit;
    if (!isUnchanged && song.cell(COLUMN.joinedName) === 0) this.#move(song, credit);
  }

  /** Sets a song's album artist, and marks the album that it leaves and the one that it joins as changed. */
  #move(song: LibrarySong, credit: number): void {
    this.#albums.add(song.cell(COLUMN.albumKey));
    this.#table.update(song, 'albumCredit', credit);
    const key = albumKeyOf(song.albumCredit.text, song.joinedName || splitDisc(song.albumTags.name).album);
    this.#table.update(song, 'albumKey', this.#table.columns.texts.numberOf(key));
    this.#albums.add(song.cell(COLUMN.albumKey));
  }

  #groupTracks(songs: readonly LibrarySong[], album: AlbumId | ''): void {
    const albumId = this.#table.columns.texts.numberOf(album);
    const tracks = tracksOf(songs, (song, isPart) => this.#table.update(song, 'part', Number(isPart)));

    if (album !== '') {
      const listed = tracks.map(([best]) => best as LibrarySong).filter((song) => song.exists);
      const positions = positionCellsOf(listed);
      for (const encodings of tracks)
        for (const song of encodings)
          this.#table.update(song, 'position', positions.get(encodings[0] as LibrarySong) ?? 0);
    }

    for (const encodings of tracks) {
      const [best] = encodings as [LibrarySong];
      for (const song of encodings) {
        this.#table.update(song, 'albumId', albumId);
        this.#table.update(song, 'leader', song === best ? 0 : best.row);
      }
      this.#onTrack(encodings);
    }
  }
}

/** Empties a set while yielding its keys, except for 0, which means "none". */
function* drain(keys: Set<number>): Generator<number> {
  for (const key of keys) {
    keys.delete(key);
    if (key !== 0) yield key;
  }
}
