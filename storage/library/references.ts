// Picks and resolves the witnesses of references (lib/music/references.ts) in the library.
import { groupBy } from '../../lib/collections/group-by.ts';
import type { SongId } from '../../lib/ids.ts';
import {
  type Music,
  pickWitnesses,
  type Reference,
  resolveReference,
  type Witness,
  type Witnesses,
} from '../../lib/music/references.ts';
import { isPodcastGenre } from '../../lib/playback/resumable.ts';
import { Album, type Artist, type LibrarySong } from './album-artist-genre.ts';
import { digitsOf } from './former-ids/ids-before-edits.ts';
import { songsFrom } from './former-ids/split-albums.ts';
import type { Library } from './library.ts';
import { isSplit } from './manual-grouping.ts';
import { albumIdOf, artistIdOf } from './names.ts';
import { COLUMN } from './table/columns.ts';
import type { Credit } from './table/shared-tags.ts';

type Named = Album | Artist;

/** The subjects of a reference, and what has to change for it to have others. */
export interface Resolution {
  readonly subjects: readonly Named[];
  /** Ids of albums and artists, besides the reference's own. Compare them with `idsChangedSince`. */
  readonly dependsOn: readonly string[];
  /** Whether any song may make a difference, because some witnesses are on no album, deleted or unknown. */
  readonly dependsOnAll: boolean;
}

/** Undefined unless the library has the album or artist. An artist who mostly appears with others has none either,
 *  because correcting a shared credit would pass the reference to someone else. @param id a current or a former one */
export function witnessesOf(library: Library, id: string): Witnesses | undefined {
  const subject = library.albumOrArtist(id);
  if (!subject) return undefined;

  const tracks = tracksOf(subject);
  if (subject instanceof Album) return pickWitnesses(subject.id, tracks);
  const own = tracks.filter(({ artists }) => artists.length === 1 && artists[0]?.of === subject);
  return 2 * own.length > tracks.length ? pickWitnesses(subject.id, own) : undefined;
}

/** The albums or the artist that a reference counts for. */
export const subjectsOf = (library: Library, reference: Reference): readonly Named[] =>
  resolveReference(reference, new LibraryMusic(library, reference));

/** Like `subjectsOf`, for a caller that keeps the result. */
export function resolutionOf(library: Library, reference: Reference): Resolution {
  const music = new LibraryMusic(library, reference);
  const subjects = resolveReference(reference, music);
  // Without subjects, it matters whether the id opens other music.
  if (subjects.length === 0) music.subjectsUnder(reference.id);
  return { subjects, dependsOn: music.consulted.map(({ id }) => id), dependsOnAll: music.hasMetLooseWitness };
}

/** The current and former ids of the albums and artists that have changed. Undefined if any may have. */
export function idsChangedSince(library: Library, version: number): string[] | undefined {
  const changes = library.changesSince(version);
  return changes && [...changes.albums, ...changes.artists].flatMap(({ id, formerIds }) => [id, ...formerIds]);
}

function tracksOf(subject: Named): LibrarySong[] {
  if (subject instanceof Album) return [...subject.songs];
  return [...new Set([subject, ...subject.albums.keys()].flatMap(({ songs }) => [...songs]))];
}

/** The album that grouping has put an entry on. A deleted entry has one too. */
const groupedAlbumOf = (entry: LibrarySong): string => entry.columns.texts.at(entry.cell(COLUMN.albumId));

/** Grouping doesn't keep a deleted album apart from a namesake that came later. A podcast runs for years. */
const isFromOtherYear = ({ year }: LibrarySong, album: Album): boolean =>
  ![0, year].includes(album.year) &&
  year !== 0 &&
  !album.genreLists.some((genres) => genres.some(({ text }) => isPodcastGenre(text)));

/** Whether each of its songs comes from another album, as when a book's parts had names of their own. None of them has
 *  then strayed into it. */
function isAssembled({ songs }: Album): boolean {
  const formerIds = [...songs].map(({ albumTags }) => albumTags.former ?? []);
  const uses = groupBy(formerIds.flat(), (id) => id);
  return formerIds.every((ids) => ids.some((id) => uses.get(id)?.length === 1));
}

class LibraryWitness implements Witness<Named> {
  readonly album: Album | undefined;
  readonly artists: readonly Artist[];
  readonly isPresent: boolean;
  readonly #entry: LibrarySong;

  constructor(entry: LibrarySong, listed: Album | undefined, artists: readonly Artist[] = []) {
    this.album = listed;
    this.artists = artists;
    this.isPresent = listed !== undefined || artists.length > 0 || entry.exists;
    this.#entry = entry;
  }

  fits(subject: Named): boolean {
    const entry = this.#entry;
    if (!(subject instanceof Album))
      return [...entry.credit.names, ...entry.albumCredit.names].some(
        (name) => artistIdOf(name) === artistIdOf(subject.name),
      );

    // A podcast still counts its deleted episodes as its own, and a remaster has the same titles.
    const grouped = groupedAlbumOf(entry);
    const isGrouped = grouped === subject.id || (songsFrom(subject, grouped) > 0 && grouped !== '');
    if (isGrouped && !isFromOtherYear(entry, subject)) return true;
    return [...subject.songs].some(({ titleHash }) => titleHash === entry.titleHash);
  }
}

/** The library for one reference. It notes what the result depends on. */
class LibraryMusic implements Music<Named> {
  readonly consulted: Named[] = [];
  hasMetLooseWitness = false;
  readonly #library: Library;
  readonly #id: string;
  readonly #total: number | undefined;
  readonly #named: Named | undefined;

  constructor(library: Library, { id, witnesses }: Reference) {
    this.#library = library;
    this.#id = id;
    this.#total = witnesses?.total;
    this.#named = library.withCurrentId(id);
  }

  subject(id: string): Named | undefined {
    return id === this.#id ? this.#named : this.#library.withCurrentId(id);
  }

  subjectsUnder(id: string, atMs?: number): readonly Named[] {
    const library = this.#library;
    if (!this.subject(id)) for (const claimant of library.claimantsOf(id)) this.#consult(claimant);
    return id.startsWith('al-') ? library.albumsUnder(id, atMs) : [library.artist(id) ?? []].flat();
  }

  witness(song: SongId, id: string): Witness<Named> | undefined {
    const entry = this.#entryOf(song, id);
    if (entry && id.startsWith('ar-')) return this.#witnessOfArtist(entry);

    const album = entry?.listedAlbum;
    if (entry && album) return new LibraryWitness(entry, this.#consult(album));

    this.hasMetLooseWitness = true;
    return entry && new LibraryWitness(entry, this.#albumOfReplacement(entry, id) ?? this.#recutBookOf(entry));
  }

  /** The book that has taken the place of a deleted part by being cut into other files. */
  #recutBookOf({ id }: LibrarySong): Album | undefined {
    const first = this.#library.recordings.recutFileOf(id)?.current.files[0];
    return first && this.#library.song(first.id)?.listedAlbum;
  }

  trackCountOf(subject: Named): number {
    return subject instanceof Album ? subject.songs.size : tracksOf(subject).length;
  }

  /** A split records itself in every song, so one is enough to tell. */
  isSplitByHand(subject: Named): boolean {
    if (!(subject instanceof Album)) return false;
    const [first] = subject.songs;
    return isSplit(first?.albumTags.edition);
  }

  tracksFrom(subject: Named, former: string): number {
    if (subject instanceof Album) {
      // An album that has gained a namesake had the id of its artist and name itself.
      const count = albumIdOf(subject.facts.artist, subject.name) === former ? 0 : songsFrom(subject, former);
      return count === 1 && isAssembled(subject) ? 0 : count;
    }

    const digits = digitsOf(former);
    const hadId = ({ former: retagged, renamed }: Credit): boolean =>
      [retagged, ...(renamed ?? [])].some((ids) => ids?.includes(digits));
    return tracksOf(subject).filter(
      (track) => hadId(track.credit) || (track.namesAlbumArtist && hadId(track.albumCredit)),
    ).length;
  }

  /** A deleted song follows its replacement to any album. A new rip of a version that was split off is only its
   *  twin. */
  #witnessOfArtist(entry: LibrarySong): Witness<Named> {
    const library = this.#library;
    const song = library.song(entry.id) ?? library.recordings.twinsOf(entry).find(({ exists }) => exists);
    if (song !== entry) this.hasMetLooseWitness = true;

    const artists = song ? [...song.artists, ...song.albumArtists].map(({ of }) => this.#consult(of)) : [];
    return new LibraryWitness(entry, undefined, artists);
  }

  #consult<T extends Named>(subject: T): T {
    if (subject !== this.#named && !this.consulted.includes(subject)) this.consulted.push(subject);
    return subject;
  }

  /** After its file was retagged, a witness only leads to its audio, which other albums may have too. */
  #entryOf(song: SongId, id: string): LibrarySong | undefined {
    const entry = this.#library.entry(song);
    if (!entry || !this.#library.sharesAudio(entry) || entry.stableId === song) return entry;

    this.hasMetLooseWitness = true;
    const entries = this.#library.entriesOf(entry.audio);
    return entries.find(({ albumTags }) => albumTags.former?.includes(digitsOf(id))) ?? entry;
  }

  /** A deleted song plays from any album that has its recording. That only counts if it is the same album, or else
   *  deleting a hidden deluxe edition would hide the regular one. */
  #albumOfReplacement(entry: LibrarySong, id: string): Album | undefined {
    const replacement = this.#library.song(entry.id);
    const album = replacement?.listedAlbum;
    if (!album) return undefined;

    if (replacement.audio === entry.audio && album.songs.size === this.#total) return album;

    // The album may have been renamed between two replacements, and only the files of that time know it.
    const keys = new Set<number>();
    const ids = [id];
    const history = new Set([digitsOf(id)]);
    const continues = (song: LibrarySong): boolean =>
      keys.has(song.cell(COLUMN.albumKey)) || (song.albumTags.former ?? []).some((one) => history.has(one));

    const files = new Set([entry]);
    for (const file of files) {
      keys.add(file.cell(COLUMN.albumKey));
      ids.push(groupedAlbumOf(file));
      // These include the id that its tags would give it without any edit.
      for (const one of [digitsOf(groupedAlbumOf(file)), ...(file.albumTags.former ?? [])]) history.add(one);

      // A move leaves a deleted entry of the same audio behind, which a later retag doesn't reach.
      const successor = file.successor && this.#library.entry(file.successor);
      for (const next of [successor ?? [], this.#library.entriesOf(file.audio)].flat())
        if (continues(next)) files.add(next);
    }

    const hadId = [album.id, ...album.formerIds].some((one) => ids.includes(one));
    return hadId || continues(replacement) ? album : undefined;
  }
}
