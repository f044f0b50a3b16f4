// Relates song ids to each other. A track is a position on an album, with one or more encodings. A recording is a set
// of tracks that share their audio, their MusicBrainz id or their tags; it is what people like, rate and play.
// Recordings are not stored: an answer follows a few links in the song table.
//
// A cue track of a book (spoken/cue-chapters.ts) belongs to the book's recording, but it plays only its own part.
import type { SongId } from '../../lib/ids.ts';
import type { LibrarySong } from './album-artist-genre.ts';
import { type CorrectionOrigin, type CorrectionScope, everythingUnder } from './correction.ts';
import { areOfOtherDays, mayBeOtherConcerts } from './grouping/concerts.ts';
import { haveOtherConductors } from './grouping/conductors.ts';
import { areNeighbours, areNumberedAsSeries, areOtherParts } from './grouping/parts.ts';
import { areOtherPerformances, CANDIDATES_MAX, haveSameFileTags, haveSameId } from './grouping/same-recording.ts';
import { bestFirst } from './quality.ts';
import { passesToSuccessor, Replacements } from './replacements.ts';
import { isEditOfBook } from './spoken/cue-book.ts';
import { chapterEntriesOf, type CueChapter, fileOf, toCueChapter } from './spoken/cue-chapters.ts';
import { type RecutFile, recutFilesAmong } from './spoken/cuts.ts';
import { type FindAlbum, renamedBookKeys } from './spoken/renamed-books.ts';
import { COLUMN } from './table/columns.ts';
import type { SongTable } from './table/song-table.ts';
import { areMergedSongs, areOtherVersions, areTaggedAsOtherVersions, versionKeys } from './grouping/versions.ts';
import { plainName } from '../../lib/music/names.ts';

export interface MissingSong {
  readonly title: string;
  readonly artist: string;
  readonly album: string;
  readonly durationMs: number;
}

export interface CorrectionTarget {
  readonly id: SongId;
  readonly madeFor?: SongId;
}

/** The chapters of a book with a cue sheet, and the ids of those and of the tracks that they have replaced. */
interface BookChapters {
  readonly chapters: readonly CueChapter[];
  readonly storedIds: readonly SongId[];
}

/** The books that were cut again, in one version of the library. */
interface Recuts {
  readonly version: number;
  readonly renamedKeys: ReadonlyMap<number, number>;
  readonly byAlbumKey: Map<number, ReadonlyMap<SongId, RecutFile>>;
}

/** Following the links takes quadratic time, so recordings with this many entries are remembered. */
const LARGE_RECORDING = 5;
/** Smaller ones are remembered too, up to this many entries, because lists of likes and plays meet them again and again. */
const REMEMBERED_MAX = 8_192;

/** Bounds the search for versions in a pile of files with one album name. */
const ALBUM_ENTRIES_MAX = 512;

const withoutAdvisory = (title: string): string =>
  plainName(title.replace(/ [([](?:clean|edited|explicit)(?: version)?[)\]]$/i, ''));

/** Whether two entries are different parts of a book or series, or performances under different conductors or on
 *  different days. */
const areKeptApart = (a: LibrarySong, b: LibrarySong): boolean =>
  areOtherParts(a, b) || areOtherPerformances(a, b) || mayBeOtherConcerts(a, b);

/** Like `areKeptApart`, but by the files alone, because corrections must not decide where corrections apply. */
function mayOnlyLookAlike(a: LibrarySong, b: LibrarySong): boolean {
  if (!haveSameFileTags(a, b)) return false;
  const wereListedTogether = (a.exists && b.exists) || a.is('deletedPart') || b.is('deletedPart');
  const mayBeOtherPerformances = haveOtherConductors(a, b) || areOfOtherDays(a, b);
  return mayBeOtherPerformances || areNumberedAsSeries(a, b) || (wereListedTogether && areNeighbours(a, b));
}

const distinct = <T>(items: readonly T[]): T[] => [...new Set(items)];

/** Every method accepts any id that was ever handed out. An unknown id stands alone. */
export class Recordings {
  readonly replacements: Replacements;
  readonly #table: SongTable;
  readonly #version: () => number;
  readonly #findAlbum: FindAlbum;
  #remembered = { version: 0, linksVersion: 0, byEntry: new Map<LibrarySong, readonly LibrarySong[]>() };
  #books = { version: 0, byEntry: new Map<LibrarySong, BookChapters>() };
  #recuts: Recuts | undefined;
  /** A list asks several questions about each of its songs in a row. */
  #lastSole = { id: '', linksVersion: 0 };

  constructor(table: SongTable, version: () => number, findAlbum: FindAlbum) {
    this.#findAlbum = findAlbum;
    this.#table = table;
    this.#version = version;
    this.replacements = new Replacements(table, {
      twinsOf: (song) => {
        const twins = this.twinsOf(song);
        return twins.length > 0 && this.lookAlikesOf(song).length > 0 ? [] : twins;
      },
      mayOnlyLookAlike,
    });
  }

  /** Changes whenever an answer below may have changed. */
  get version(): number {
    return this.#version();
  }

  /** Like `version`, except that it stays the same when songs are added that stand alone. */
  get linksVersion(): number {
    return this.#table.linksVersion;
  }

  /** The id that stands for the whole recording: that of its best encoding. */
  idOf(id: SongId): SongId {
    if (this.#isSoleId(id)) return id;
    const [best] = this.#recording(this.#fileId(id));
    if (!best) return id;
    return best.is('reissue') ? best.storedId : this.#idOfEntry(best, id);
  }

  /** An entry's id is usually the one that it was found by. Reusing that string saves making and hashing another. */
  #idOfEntry(song: LibrarySong, likely: SongId): SongId {
    return this.#table.columns.hasId(song.row, COLUMN.id, likely) ? likely : song.id;
  }

  /** Whether an entry is a recording by itself, as most are. This is much quicker than the other methods. */
  standsAlone(song: LibrarySong): boolean {
    const { successors } = this.#table.columns;
    return song.exists && this.#table.isAlone(song) && (successors.all.length === 1 || successors.find(song.id) === 0);
  }

  /** Whether this is the only id of its recording, so that every question about related ids has it as its answer. */
  #isSoleId(id: SongId): boolean {
    const { linksVersion, columns } = this.#table;
    if (id === this.#lastSole.id && linksVersion === this.#lastSole.linksVersion) return true;

    const song = this.#table.find(id);
    if (!song || song.is('reissue') || song.is('chapter') || song.is('cueBook')) return false;
    if (!this.standsAlone(song) || !columns.hasId(song.row, COLUMN.id, id)) return false;
    this.#lastSole = { id, linksVersion };
    return true;
  }

  /** All ids under which user data about the recording may be stored, including those of deleted files. */
  storedIds(id: SongId): readonly SongId[] {
    if (this.#isSoleId(id)) return [id];
    const songs = this.#recording(this.#fileId(id));
    const ids = distinct(songs.map((song) => song.storedId));
    for (const song of songs) if (song.is('cueBook')) ids.push(...this.#chaptersIn(song).storedIds);
    return ids.length > 0 ? ids : [id];
  }

  /** The part of its book that a cue track stands for. Undefined for any other id. */
  chapterOf(id: SongId): CueChapter | undefined {
    const song = this.#chapterEntry(id);
    return song && toCueChapter(song);
  }

  /** The cue tracks of each of a book's files, including deleted ones. Other recordings have none. */
  chaptersOf(id: SongId): (readonly CueChapter[])[] {
    if (this.#isSoleId(id)) return [];
    const books = this.#recording(id).filter((song) => song.is('cueBook'));
    return books.map((book) => this.#chaptersIn(book).chapters);
  }

  /** The place of a current or former file in a book that was cut again. Undefined for any other id. */
  recutFileOf(id: SongId): RecutFile | undefined {
    const song = this.playable(id) ?? this.#table.find(id);
    if (!song?.is('spoken') || song.is('chapter')) return undefined;

    const { version } = this;
    if (this.#recuts?.version !== version)
      this.#recuts = { version, renamedKeys: renamedBookKeys(this.#table, this.#findAlbum), byAlbumKey: new Map() };

    const { renamedKeys, byAlbumKey } = this.#recuts;
    const ownKey = song.cell(COLUMN.albumKey);
    const files = byAlbumKey.getOrInsertComputed(renamedKeys.get(ownKey) ?? ownKey, (key) => {
      const keys = [key, ...renamedKeys.keys().filter((former) => renamedKeys.get(former) === key)];
      const entries = keys.flatMap((each) => this.#table.having('albumKey', each));
      return recutFilesAmong(entries, (each) => this.idOf(each.id));
    });
    return files.size > 0 ? files.get(this.idOf(id)) : undefined;
  }

  /** Like `idOf`, for places. A position counts from the start of a cue track, so the track isn't taken for its book. */
  placeIdOf(id: SongId): SongId {
    return this.chapterOf(id)?.id ?? this.idOf(id);
  }

  /** Like `storedIds`, for places. */
  placeIds(id: SongId): readonly SongId[] {
    if (this.#isSoleId(id)) return [id];
    const ids = distinct(this.#recording(id).map((song) => song.storedId));
    return ids.length > 0 ? ids : [id];
  }

  /** The id to store in new user data. Releases before 0.3 know it too, unless it is a track of a cue sheet. */
  idToStore(id: SongId): SongId {
    return (this.playable(id) ?? this.#table.find(id))?.storedId ?? id;
  }

  /** The id under which the library lists this song now. It stays on the same album where it can. */
  trackOf(id: SongId): SongId {
    const song = this.playable(this.#fileId(id));
    return song ? this.#idOfEntry(this.#table.leaderOf(song), id) : id;
  }

  /** Like `trackOf`, for an entry of a playlist, where a chapter stays a chapter. */
  playlistTrackOf(id: SongId): SongId {
    const chapter = this.#chapterEntry(id);
    return chapter?.exists ? chapter.id : this.trackOf(id);
  }

  /** The ids of all encodings of this one album track, including deleted ones. */
  idsOfTrack(id: SongId): readonly SongId[] {
    if (this.#isSoleId(id)) return [id];
    const song = this.playable(id) ?? this.#table.find(id);
    return song ? this.#track(song).map((each) => each.id) : [id];
  }

  /** The ids of the track's other existing encodings, the best first. */
  versionsOf(id: SongId): readonly SongId[] {
    const song = this.playable(id);
    return song ? this.#track(song).flatMap((each) => (each !== song && each.exists ? each.id : [])) : [];
  }

  /** The listed tracks of the recording, one for each album that it is on. */
  tracksOf(id: SongId): readonly SongId[] {
    if (this.#isSoleId(id)) return [id];
    const songs = this.#recording(this.#fileId(id)).filter((song) => song.exists && song.cell(COLUMN.leader) === 0);
    return songs.length > 0 ? songs.map((song) => song.id) : [id];
  }

  /** The encodings that could be played for this id, in order of preference: the id's own, the track's others from
   *  best to worst, then those on other albums. */
  encodingsOf(id: SongId): readonly SongId[] {
    const own = this.playable(id);
    if (!own) return [id];
    const encodings = new Map<SongId, SongId>();
    for (const song of [own, ...this.#track(own), ...this.#recording(id)])
      if (song.exists && !encodings.has(song.storedId) && !areOtherVersions(own, song))
        encodings.set(song.storedId, song.id);
    return [...encodings.values()];
  }

  /** The tracks that are other versions of this one: those with its artist, album, position and title, apart from a version. */
  variantsOf(id: SongId): readonly SongId[] {
    return this.#variants(id).map((song) => song.id);
  }

  /** The version of a track that is tagged as clean, if the library has one. */
  cleanVersionOf(id: SongId): SongId | undefined {
    const own = this.playable(id);
    const isClean = (song: LibrarySong): boolean =>
      !song.isExplicit && this.#track(song).some(({ albumTags }) => albumTags.explicit === 'clean');
    return this.#variants(id).find(
      (song) => own && isClean(song) && withoutAdvisory(song.title) === withoutAdvisory(own.title),
    )?.id;
  }

  #variants(id: SongId): LibrarySong[] {
    const own = this.playable(id);
    if (!own) return [];
    const nameOf = ({ title }: LibrarySong): string => plainName(title.replace(/ [([][^()[\]]*[)\]]$/, ''));
    const related = this.#recording(id).flatMap((song) => [
      ...this.#candidates('match', song),
      ...this.#table
        .having('albumKey', song.cell(COLUMN.albumKey), ALBUM_ENTRIES_MAX)
        .filter((other) => other.place === song.place && nameOf(other) === nameOf(song)),
    ]);
    const tracks = distinct(related.map((song) => this.#table.leaderOf(song)));
    return tracks.filter((song) => song.exists && song !== this.#table.leaderOf(own)).sort(bestFirst);
  }

  /** The last known tags of a recording of which no file is left. */
  missing(id: SongId): MissingSong | undefined {
    const song = this.#table.find(id);
    if (!song || this.playable(id)) return undefined;
    return { title: song.title, artist: song.credit.text, album: song.albumTags.name, durationMs: song.durationMs };
  }

  /** The id's own entry if its file exists, otherwise its replacement: on the same album if possible. */
  playable(id: SongId): LibrarySong | undefined {
    const song = this.#table.find(id);
    if (!song || song.exists) return song;
    const replacement = [this.#table.leaderOf(song), ...this.#recording(id)].find((each) => each.exists);
    const file = this.#fileId(id);
    return replacement ?? (file === id ? undefined : this.playable(file));
  }

  /** The other entries whose files have the same tags. They share corrections, which would otherwise separate them. */
  twinsOf(song: LibrarySong): LibrarySong[] {
    const album = song.cell(COLUMN.fileAlbum);
    return this.#withSameFileTags(song).filter(
      (other) => other.cell(COLUMN.fileAlbum) === album && !areTaggedAsOtherVersions(song, other),
    );
  }

  /** If different songs may have this entry's file tags, as the parts of a book do, all entries with those tags. */
  lookAlikesOf(song: LibrarySong): LibrarySong[] {
    const songs = [song, ...this.#candidates('match', song)];
    return songs.some((one, i) => songs.slice(0, i).some((other) => mayOnlyLookAlike(one, other))) ? songs : [];
  }

  /** Whether an id's track shares its file tags with what may be other songs. */
  hasLookAlikes(id: SongId): boolean {
    const song = this.playable(id);
    return song !== undefined && this.#track(song).some((each) => this.lookAlikesOf(each).length > 0);
  }

  /** The id to store a correction under. Releases before 0.3 only read the audio's id, so that is used if unambiguous.
   *  A correction under the audio's id applies to all twins, whereas look-alikes don't share one under a stable id. */
  correctionTarget(id: SongId): CorrectionTarget {
    const song = this.playable(id);
    if (!song) return { id };
    const isUnambiguous = this.#withSameAudio(song).length === 1 && !this.hasLookAlikes(id);
    return { id: isUnambiguous ? song.id : song.stableId, madeFor: song.stableId };
  }

  /** The targets under which to store an edit, so that it reaches all encodings of a track. */
  correctionTargets(id: SongId): CorrectionTarget[] {
    const ids = this.hasLookAlikes(id) ? [id, ...this.versionsOf(id)] : [id];
    return ids.map((each) => this.correctionTarget(each));
  }

  /** The corrections of a track, in all its encodings. */
  correctionScope(id: SongId): CorrectionScope {
    const song = this.#table.find(id);
    if (!song || (id !== song.id && id !== song.stableId)) return everythingUnder(id);

    const track = this.#track(song);
    const withTwins = track.flatMap((each) => [each, ...this.twinsOf(each)]);
    return this.withReplaced(this.scopeOf(withTwins, this.hasLookAlikes(id) ? track : withTwins), track);
  }

  /** Widens a scope to the edits that these entries inherit from those that they have replaced. */
  withReplaced(own: CorrectionScope, songs: readonly LibrarySong[]): CorrectionScope {
    const replaced = songs.flatMap((song) => this.replacements.before(song));
    if (replaced.length === 0) return own;

    const inherited = this.scopeOf(replaced);
    const isIn = ({ ids, includes }: CorrectionScope, id: SongId, origin: CorrectionOrigin): boolean =>
      ids.includes(id) && includes(id, origin);
    return {
      ids: distinct([...own.ids, ...inherited.ids]),
      includes: (id, origin) => isIn(own, id, origin) || (passesToSuccessor(origin) && isIn(inherited, id, origin)),
    };
  }

  /** @param withStableIds those of the songs whose corrections also count if they are stored under a stable id */
  scopeOf(songs: readonly LibrarySong[], withStableIds = songs): CorrectionScope {
    const ids = new Set([...songs.map((song) => song.storedId), ...withStableIds.map((song) => song.stableId)]);
    for (const song of songs) for (const chapter of chapterEntriesOf(this.#table, song)) ids.add(chapter.id);

    const includes: CorrectionScope['includes'] = (id, origin) => {
      const edited = this.#correctedEntry(id, origin);
      return edited !== undefined && (songs.includes(edited) || songs.includes(this.#reachedBy(edited, origin)));
    };
    return { ids: [...ids], includes };
  }

  /** The id of the track that a stored correction applies to, or of its deleted file if no encoding is left. */
  correctedTrack(id: SongId, origin: CorrectionOrigin): SongId {
    const song = this.#correctedEntry(id, origin);
    if (!song) return id;

    const edited = this.#reachedBy(song, origin);
    const track = this.#table.leaderOf(edited);
    if (track.exists || !passesToSuccessor(origin)) return track.id;

    const [replacement] = this.replacements
      .after(edited)
      .filter(({ exists }) => exists)
      .sort(bestFirst);
    return replacement ? this.#table.leaderOf(replacement).id : track.id;
  }

  /** Most edits of a chapter apply to its whole book. */
  #reachedBy(edited: LibrarySong, { field = '' }: CorrectionOrigin): LibrarySong {
    return isEditOfBook(field) ? fileOf(this.#table, edited) : edited;
  }

  /** The chapter with this id, or the one that has replaced its track. */
  #chapterEntry(id: SongId): LibrarySong | undefined {
    const song = this.#table.find(id);
    if (!song || song.is('chapter')) return song;
    return song.exists ? undefined : this.#recording(id).find((each) => each.is('chapter'));
  }

  /** The id of a chapter's file. Any other id stands for itself. */
  #fileId(id: SongId): SongId {
    return this.#chapterEntry(id)?.audio ?? id;
  }

  /** Remembered, because a list may name each of a book's hundreds of chapters. */
  #chaptersIn(book: LibrarySong): BookChapters {
    if (this.#books.version !== this.linksVersion) this.#books = { version: this.linksVersion, byEntry: new Map() };
    const known = this.#books.byEntry.get(book);
    if (known) return known;

    const chapters = chapterEntriesOf(this.#table, book).map(toCueChapter);
    const found = { chapters, storedIds: chapters.flatMap(({ id }) => this.placeIds(id)) };
    this.#books.byEntry.set(book, found);
    return found;
  }

  /** The entry that a correction stored under this id applies to. */
  #correctedEntry(id: SongId, { at, madeFor = id }: CorrectionOrigin): LibrarySong | undefined {
    const found = this.#table.find(id);
    if (!found) return undefined;
    const songs = this.#withSameAudio(found);
    const named = songs.find((song) => song.stableId === madeFor);
    if (named || id !== found.audio) return named;
    // The album that it was made for has been retagged.
    if (madeFor !== id) return found;
    // Releases before 0.3 showed each audio once, usually on the album that was added last.
    const shown = songs.filter((song) => song.exists && song.addedSeconds * 1_000 <= at).sort(bestFirst);
    return shown.sort((a, b) => b.addedSeconds - a.addedSeconds)[0] ?? found;
  }

  #withSameAudio(song: LibrarySong): LibrarySong[] {
    return song.is('cueTrack') ? [song] : this.#table.ofAudio(song.audio).filter((other) => !other.is('cueTrack'));
  }

  #withSameFileTags(song: LibrarySong): LibrarySong[] {
    return this.#candidates('match', song).filter((other) => haveSameFileTags(song, other));
  }

  /** The candidates that are the same version of the song, or that somebody has merged with it. */
  #ofSameVersion(column: 'match' | 'recording', song: LibrarySong): LibrarySong[] {
    const others = this.#candidates(column, song);
    if (others.length === 0) return others;
    const [own, ...keys] = versionKeys([song, ...others].map((each) => this.#track(each)));
    return others.filter((other, i) => (keys[i] === own || areMergedSongs(song, other)) && !areKeptApart(song, other));
  }

  /** The other entries with the same value in a column. The whole file of a cue sheet (an image) matches nothing. */
  #candidates(column: 'match' | 'recording', song: LibrarySong): LibrarySong[] {
    const songs = this.#table.having(column, song.cell(COLUMN[column]), CANDIDATES_MAX + 1);
    if (songs.length > CANDIDATES_MAX || song.is('image')) return [];
    return songs.filter((other) => other !== song && !other.is('image'));
  }

  /** All entries of a song's track, starting with the one that represents it. */
  #track(song: LibrarySong): LibrarySong[] {
    const leader = this.#table.leaderOf(song);
    return [leader, ...this.#table.having('leader', leader.row).sort(bestFirst)];
  }

  /** All entries of a recording, the best first. Where tags link nothing that exists, a recorded successor does. */
  #recording(id: SongId): readonly LibrarySong[] {
    const first = this.#table.find(id);
    if (!first || this.standsAlone(first)) return first ? [first] : [];

    const { version, linksVersion } = this;
    if (this.#remembered.version !== version || this.#remembered.linksVersion !== linksVersion)
      this.#remembered = { version, linksVersion, byEntry: new Map() };
    const { byEntry } = this.#remembered;
    const known = byEntry.get(first);
    if (known) return known;

    const songs = this.#followLinks(first);
    if (songs.length >= LARGE_RECORDING) for (const song of songs) byEntry.set(song, songs);
    else if (byEntry.size < REMEMBERED_MAX) byEntry.set(first, songs);
    return songs;
  }

  #followLinks(first: LibrarySong): LibrarySong[] {
    const songs = new Set<LibrarySong>();

    // First follow deleted entries forward to their successors.
    for (let next: LibrarySong | undefined = first; next && !songs.has(next);) {
      const linked = this.#linkedTo(next);
      for (const song of linked) songs.add(song);
      next = this.#successorOf(linked);
    }

    // Then add the deleted entries that lead to any of these. The loop also visits the entries that it adds.
    for (const song of songs) {
      for (const earlier of this.#table.having('successor', this.#table.columns.successors.find(song.id))) {
        const linked = songs.has(earlier) ? [] : this.#linkedTo(earlier);
        if (songs.has(this.#successorOf(linked) as LibrarySong)) for (const each of linked) songs.add(each);
      }
    }
    return [...songs].sort(bestFirst);
  }

  /** The best recorded replacement for a group of linked entries, unless one of them still has a file. */
  #successorOf(linked: readonly LibrarySong[]): LibrarySong | undefined {
    if (linked.some((song) => song.exists)) return undefined;
    const successors = linked.flatMap((song) => {
      const successor = song.successor && this.#table.find(song.successor);
      // Releases up to 0.8 record a deleted part as replaced by its neighbour.
      return !successor || (haveSameFileTags(song, successor) && areKeptApart(song, successor)) ? [] : successor;
    });
    return successors.filter((song) => !linked.includes(song)).sort(bestFirst)[0];
  }

  /** The entries that audio, ids or tags link to this one, directly or not. */
  #linkedTo(first: LibrarySong): LibrarySong[] {
    const songs = new Set([first]);
    const visited = new Set<SongId>();
    for (const song of songs) {
      const isNewAudio = !visited.has(song.storedId);
      visited.add(song.storedId);

      const linked = [
        ...this.#track(song),
        ...(isNewAudio ? this.#withSameAudio(song) : []),
        ...this.#ofSameVersion('recording', song).filter((other) => haveSameId(song, other)),
        // Within one album, grouping has already decided. This links editions, and albums whose album artists differ.
        ...this.#ofSameVersion('match', song).filter(
          (other) => haveSameFileTags(song, other) && other.cell(COLUMN.albumKey) !== song.cell(COLUMN.albumKey),
        ),
      ];
      for (const other of linked) songs.add(other);
    }
    return [...songs];
  }
}
