// Finds the entries between which edits pass when a file is replaced. Twins share edits because their files have the
// same tags (inherited-corrections.ts), which ends when one of them is retagged. A deleted entry's recorded successor
// outlasts that, so edits follow it too, through any number of replacements.
import type { LibrarySong } from './album-artist-genre.ts';
import type { CorrectionOrigin } from './correction.ts';
import { areTaggedAsOtherVersions } from './grouping/versions.ts';
import { albumsOfTags } from './names.ts';
import { COLUMN } from './table/columns.ts';
import type { SongTable } from './table/song-table.ts';

export interface TagRelations {
  /** The other entries that share all edits with this one. */
  readonly twinsOf: (song: LibrarySong) => readonly LibrarySong[];
  readonly mayOnlyLookAlike: (a: LibrarySong, b: LibrarySong) => boolean;
}

/** An edit that can't lapse would hide a replacement's new tag forever, so it only passes on if no tag could overrule
 *  it anyway. That leaves out splits, merges, and the edits of releases before 0.5. */
export const passesToSuccessor = ({ field, replaced }: CorrectionOrigin): boolean =>
  replaced !== undefined || field === 'cover' || field === 'added';

/** A successor may be the same recording on another album, which must keep its own cover and numbers. */
function isOnAlbumOf(successor: LibrarySong, deleted: LibrarySong): boolean {
  if (successor.cell(COLUMN.fileAlbum) === deleted.cell(COLUMN.fileAlbum)) return true;

  const { name: album, artist: albumArtist = '', former = [] } = deleted.albumTags;
  const ids = [...albumsOfTags({ album, albumArtist, artist: deleted.credit.text }), ...former];
  return ids.some((id) => successor.albumTags.former?.includes(id));
}

export class Replacements {
  readonly #table: SongTable;
  readonly #tags: TagRelations;

  constructor(table: SongTable, tags: TagRelations) {
    this.#table = table;
    this.#tags = tags;
  }

  /** The entries that this one or its twins have replaced, directly or not, with their twins. */
  before(song: LibrarySong): LibrarySong[] {
    return this.#follow(song, (later) =>
      this.#table
        .having('successor', this.#table.columns.successors.find(later.storedId))
        .filter((deleted) => this.#replaces(later, deleted)),
    );
  }

  /** The entries that have replaced this one or its twins, directly or not, with their twins. */
  after(song: LibrarySong): LibrarySong[] {
    return this.#follow(song, (deleted) => {
      const { successor } = deleted;
      const found = successor && this.#table.find(successor);
      const entries = found ? this.#table.ofAudio(found.audio) : [];
      return entries.filter((later) => later.storedId === successor && this.#replaces(later, deleted));
    });
  }

  #replaces(later: LibrarySong, deleted: LibrarySong): boolean {
    if (deleted.exists || deleted.is('chapter') || later.is('chapter')) return false;
    // Releases up to 0.8 record a deleted part as replaced by its neighbour.
    if (this.#tags.mayOnlyLookAlike(deleted, later)) return false;
    return isOnAlbumOf(later, deleted) && !areTaggedAsOtherVersions(later, deleted);
  }

  #follow(first: LibrarySong, linkedTo: (song: LibrarySong) => readonly LibrarySong[]): LibrarySong[] {
    const hasNoSuccessors = this.#table.columns.successors.all.length === 1;
    if (hasNoSuccessors) return [];

    const found = new Set<LibrarySong>();
    // The loop also visits the entries that it adds.
    const visited = new Set([first, ...this.#tags.twinsOf(first)]);
    for (const song of visited) {
      for (const next of linkedTo(song).flatMap((linked) => [linked, ...this.#tags.twinsOf(linked)])) {
        found.add(next);
        visited.add(next);
      }
    }
    return [...found].filter((song) => song !== first);
  }
}
