// Finds the albums or the artist that a stored reference, such as a like, was meant for. Their ids are made from names,
// so an id can change, or pass to other music. A reference therefore also stores some of its songs, its witnesses,
// whose ids last. A book is an album here. The web app uses this too, so it must run in Safari 16.
import { groupBy } from '../collections/group-by.ts';
import type { SongId } from '../ids.ts';
import { WITNESSES_MAX } from '../limits.ts';

export interface Witnesses {
  /** The id that they were picked for. Release 0.10 copies them to other ids, where they prove nothing. */
  readonly id: string;
  /** The number of tracks that they were picked from. */
  readonly total: number;
  readonly songs: readonly SongId[];
}

export interface Reference {
  readonly id: string;
  readonly witnesses?: Witnesses | undefined;
  /** When it was stored. Without witnesses, this excludes namesakes that were added later. */
  readonly atMs?: number | undefined;
}

/** An album or an artist. */
export interface Subject {
  readonly id: string;
}

/** What has become of a witness. */
export interface Witness<S> {
  /** The album that lists it, or the file that has replaced it there. */
  readonly album: S | undefined;
  /** Its artists and its album's, starting with its main one. Only needed for a reference to an artist. */
  readonly artists?: readonly S[];
  /** False if it was deleted without a replacement. */
  readonly isPresent: boolean;
  /** Whether the subject would have it, if it hadn't been deleted. */
  fits(subject: S): boolean;
}

/** A library, as far as references need it. Each subject must always be the same object. */
export interface Music<S extends Subject> {
  /** The subject that has this id now. */
  subject(id: string): S | undefined;
  /** The subjects that the id alone leads to: the one that has it now, or else those that had it. */
  subjectsUnder(id: string, atMs?: number): readonly S[];
  /** Undefined for a song that the library has no record of. @param id that of the reference */
  witness(song: SongId, id: string): Witness<S> | undefined;
  trackCountOf(subject: S): number;
  /** Whether it is one of the halves into which a person has split an album. */
  isSplitByHand(subject: S): boolean;
  /** How many tracks have brought it a former id, by being retagged or edited. 0 if it had the id for another reason. */
  tracksFrom(subject: S, former: string): number;
}

const isMost = (part: number, whole: number): boolean => 2 * part > whole;

/** Picks the tracks with the lowest ids, which is a fair sample. */
export function pickWitnesses(
  id: string,
  tracks: readonly { readonly id: SongId; readonly stableId: SongId }[],
): Witnesses {
  const sorted = tracks.map((track) => ({ id: track.id, track })).sort((a, b) => (a.id < b.id ? -1 : 1));
  return { id, total: tracks.length, songs: sorted.slice(0, WITNESSES_MAX).map(({ track }) => track.stableId) };
}

/** The subjects that a reference counts for: several if its album was split, and none if its music is gone. */
export function resolveReference<S extends Subject>(reference: Reference, music: Music<S>): readonly S[] {
  const { id } = reference;
  const isArtist = id.startsWith('ar-');
  const witnesses = reference.witnesses?.id === id ? reference.witnesses : undefined;

  // Nearly every reference still means the subject that has its id.
  const named = music.subject(id);
  const isStillMeant = isArtist ? hasAnyWitness : hasMostWitnesses;
  if (named && (!witnesses || (isStillMeant(named, witnesses, music) && !music.isSplitByHand(named)))) return [named];
  if (!witnesses) return heirsWithoutStrays(reference, music);

  const known = witnesses.songs.flatMap((song) => music.witness(song, id) ?? []);
  const found = isArtist ? artistWithMost(known, witnesses) : albumsWith(known, witnesses, music);
  if (named && found.includes(named)) {
    // Songs that have left it may have been misfiled, unless a person has split them off.
    const isOtherHalf = (other: S): boolean => music.isSplitByHand(named) && music.isSplitByHand(other);
    return [named, ...found.filter((other) => other !== named && isOtherHalf(other))];
  }
  if (found.length > 0) return found;

  // An artist whose songs were deleted can release more. If the songs are by others now, the name has been reused.
  if (isArtist && named)
    return isMost(known.filter(({ isPresent }) => isPresent).length, witnesses.songs.length) ? [] : [named];

  // The songs of a forgotten computer, or of another house's backup, leave only the id to go by.
  if (!isMost(known.length, witnesses.songs.length)) return heirsWithoutStrays(reference, music);

  const heirs = music.subjectsUnder(id, reference.atMs);
  if (isArtist) return heirs.filter((heir) => continuesArtist(heir, known, witnesses, music));

  const supports = (witness: Witness<S>, heir: S): boolean =>
    witness.isPresent ? witness.album === heir : witness.fits(heir);
  return heirs
    .filter((heir) => heir === named || isRenamed(heir, id, music))
    .filter((heir) => isMost(known.filter((witness) => supports(witness, heir)).length, known.length));
}

/** Edits may spread an artist's songs over many artists, so their heir needn't have most of them. But a few songs that
 *  have joined another artist pass nothing on. */
function continuesArtist<S extends Subject>(
  heir: S,
  known: readonly Witness<S>[],
  { total, songs }: Witnesses,
  music: Music<S>,
): boolean {
  const held = known.filter((one) => (one.isPresent ? one.artists?.includes(heir) : one.fits(heir))).length;
  return (2 * held * total) / songs.length >= Math.min(total, music.trackCountOf(heir));
}

function hasMostWitnesses<S extends Subject>(album: S, { id, songs }: Witnesses, music: Music<S>): boolean {
  let count = 0;
  return songs.some((song) => music.witness(song, id)?.album === album && isMost(++count, songs.length));
}

function hasAnyWitness<S extends Subject>(artist: S, { id, songs }: Witnesses, music: Music<S>): boolean {
  return songs.some((song) => music.witness(song, id)?.artists?.includes(artist));
}

function artistWithMost<S extends Subject>(known: readonly Witness<S>[], { songs }: Witnesses): S[] {
  const artists = [...groupBy(known, (witness) => witness.artists?.[0])];
  return artists.flatMap(([artist, held]) => (artist && isMost(held.length, songs.length) ? [artist] : []));
}

/** The albums that have most of the witnesses, and the halves: those whose tracks the witnesses mostly stand for. */
function albumsWith<S extends Subject>(known: readonly Witness<S>[], witnesses: Witnesses, music: Music<S>): S[] {
  const { id, total, songs } = witnesses;
  const areMostDeleted = isMost(known.filter(({ isPresent }) => !isPresent).length, songs.length);

  const inherits = (album: S, count: number): boolean => {
    if (isMost(count, songs.length)) return true;
    if (!isMost((count * total) / songs.length, music.trackCountOf(album))) return false;
    // One witness may be a misfiled song, so the id has to agree.
    return count > 1 || album.id === id || (!areMostDeleted && music.subjectsUnder(id).includes(album));
  };

  const albums = [...groupBy(known, ({ album }) => album)];
  return albums.flatMap(([album, held]) => (album && inherits(album, held.length) ? [album] : []));
}

/** Whether most of a subject's tracks had this id, as when a podcast is renamed after its first episodes are gone. */
function isRenamed<S extends Subject>(subject: S, former: string, music: Music<S>): boolean {
  const count = music.tracksFrom(subject, former);
  return count > 1 && isMost(count, music.trackCountOf(subject));
}

/** One song that has joined others doesn't pass a reference on to them. */
function heirsWithoutStrays<S extends Subject>({ id, atMs }: Reference, music: Music<S>): readonly S[] {
  const hasOnlyStray = (heir: S): boolean =>
    heir.id !== id && music.tracksFrom(heir, id) === 1 && music.trackCountOf(heir) > 1;
  return music.subjectsUnder(id, atMs).filter((heir) => !hasOnlyStray(heir));
}
