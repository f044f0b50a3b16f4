// Computes the cells of a row from a catalog entry.
import { hash } from 'node:crypto';
import { encode } from '../../../lib/codec.ts';
import { encodeDetails, type FileDetails, NO_DETAILS } from '../../../lib/music/file-details.ts';
import { type FileDescription, sizeOf } from '../../../lib/music/song.ts';
import { isAudiobookGenre, isPodcastGenre } from '../../../lib/playback/resumable.ts';
import { guestPictureOf, pictureKeyOf, pictureTextsOf } from '../artist-picture-rank.ts';
import type { Entry } from '../entries.ts';
import { longNameCell } from '../grouping/cut-names.ts';
import { titleWithoutGuests } from '../grouping/guests.ts';
import { plainName, splitDisc } from '../../../lib/music/names.ts';
import { hashOf, isVague, leadArtist, withoutEdition } from '../names.ts';
import { qualityOf } from '../quality.ts';
import { cellOf, ID_CELLS } from './cells.ts';
import { COLUMN, type Columns, DESCRIBED_CELLS, FLAG } from './columns.ts';
import { areEqual } from './last-values.ts';
import { NO_BYTES } from './row-bytes.ts';
import { albumCreditOf, albumTagsOf, creditOf, formatOf, keywordsOf } from './shared-tags.ts';
import { type ManualGrouping, mergeKeyOf } from '../manual-grouping.ts';

const CELL_MAX = 2 ** 32 - 1;

const cells = new Uint32Array(DESCRIBED_CELLS);

function writeId(column: number, id: string, length = ID_CELLS): void {
  if (id !== '') for (let i = 0; i < length; i++) cells[column + i] = cellOf(id, i);
}

export interface DescribedRow {
  /** Valid until the next row is described. */
  readonly cells: Uint32Array;
  readonly title: Buffer;
  readonly details: Buffer;
}

/** The details that lists or smart playlists use and that have no column. */
const KEPT_DETAILS = [
  ...(['artists', 'albumArtists', 'composers', 'contributors', 'musicBrainz', 'sort', 'isrcs'] as const),
  ...(['compilation', 'hasLyrics', 'trackLoudness', 'albumLoudness', 'bpm', 'explicit', 'comment'] as const),
  ...(['moods', 'groupings', 'works', 'movements'] as const),
];

function encodeKept(details: FileDetails): Buffer {
  if (KEPT_DETAILS.every((name) => areEqual(details[name], NO_DETAILS[name]))) return NO_BYTES;
  const kept = { ...NO_DETAILS };
  for (const name of KEPT_DETAILS) (kept as Record<string, unknown>)[name] = details[name];
  const groups = encodeDetails(kept);
  return groups.length === 0 ? NO_BYTES : encode(groups);
}

/** Identifies the files that say they are the same position of an album, in any of its editions. */
function matchOf(description: FileDescription, title: string): string {
  const { artist, album, disc, track } = description.tags;
  const split = splitDisc(album);
  const position = track > 0 ? `${split.disc || disc || 1}.${track}` : '';
  return hash(
    'sha256',
    [leadArtist(artist), plainName(title), plainName(withoutEdition(split.album)), position].join('\0'),
  );
}

/** Writes two cells of the hash. The first finds the candidates for a match, so it ignores guests in the title. The
 *  second tells the candidates apart, so it doesn't. */
function writeMatch(description: FileDescription): void {
  const { title } = description.tags;
  const bareTitle = titleWithoutGuests(title);
  const withGuests = matchOf(description, title);
  const withoutGuests = bareTitle === title ? withGuests : matchOf(description, bareTitle);
  cells[COLUMN.match] = cellOf(withoutGuests, 0);
  cells[COLUMN.match + 1] = cellOf(withGuests, 1);
}

const capped = (value: number): number => Math.min(value, CELL_MAX);
const secondsOf = (ms: number): number => capped(Math.floor(ms / 1_000));

/** The flags that don't depend on this machine or on how vague the tags are. */
function flagsOf(entry: Entry, { song, tags, details, excerpt }: FileDescription): number {
  const isReissue = !excerpt && entry.id !== song;
  return (
    (entry.state === 'gone' ? 0 : FLAG[entry.state]) |
    (excerpt ? FLAG.cueTrack : 0) |
    (entry.role ? FLAG[entry.role] : 0) |
    (isReissue ? FLAG.reissue : 0) |
    (entry.places.isDeletedPart ? FLAG.deletedPart : 0) |
    (details.cover === entry.shown.description.details.cover ? 0 : FLAG.chosenCover) |
    (details.trackVersion === '' ? 0 : FLAG.versioned) |
    (titleWithoutGuests(tags.title) === tags.title ? 0 : FLAG.guestInTitle)
  );
}

function spokenFlagsOf({ tags: { album, genre }, details }: FileDescription, original: FileDescription): number {
  if (!genre.some(isAudiobookGenre)) return 0;

  // Someone who edits files onto one album means them to be one book.
  const mayBeWhole = details.chapters.length > 1 && album === original.tags.album;
  return (
    FLAG.spoken |
    (genre.some(isPodcastGenre) ? FLAG.episode : 0) |
    (mayBeWhole ? FLAG.chaptered : 0) |
    (details.guessed.includes('album') ? FLAG.guessedAlbum : 0) |
    (details.guessed.includes('track') ? FLAG.guessedTrack : 0)
  );
}

/** Files whose album was edited or merged by hand leave the others in their folder. */
function spokenFoldersOf(entry: Entry, shown: FileDescription & ManualGrouping, original: FileDescription): string {
  const { tags, edition } = shown;
  if (entry.state === 'image' || tags.album === '' || !tags.genre.some(isAudiobookGenre) || mergeKeyOf(edition))
    return '';
  const edited = tags.album === original.tags.album ? '' : hashOf(plainName(tags.album));
  return entry.places.ownFolders.map((folder) => `${folder} ${edited}`).join('\n');
}

/** Writes the size, length and quality of the audio, and which part of which file it is. */
function writeAudio(columns: Columns, shown: FileDescription): void {
  const { excerpt, bitrate, durationMs } = shown;

  // A cue track has no file of its own, so its size is an estimate.
  const sizeBytes = excerpt ? Math.round((bitrate * durationMs) / 8_000) : sizeOf(shown);
  cells[COLUMN.sizeBytes] = sizeBytes % 2 ** 32;
  cells[COLUMN.sizeBytes + 1] = Math.floor(sizeBytes / 2 ** 32);

  cells[COLUMN.durationMs] = durationMs;
  cells[COLUMN.quality] = qualityOf(shown);
  cells[COLUMN.format] = columns.formats.numberOf(formatOf(shown));
  cells[COLUMN.bitrate] = capped(bitrate);

  cells[COLUMN.shownFile] = cellOf(shown.file);
  cells[COLUMN.startFrames] = capped(excerpt?.startFrames ?? 0);
  cells[COLUMN.endFrames] = capped(excerpt?.endFrames ?? 0);
}

function writeDates({ addedMs, changedMs }: FileDetails, others: readonly FileDescription[]): void {
  const firstAddedMs = others.reduce((first, other) => Math.min(first, other.details.addedMs || first), addedMs);
  cells[COLUMN.addedSeconds] = secondsOf(addedMs);
  cells[COLUMN.firstAddedSeconds] = secondsOf(firstAddedMs);
  cells[COLUMN.changedSeconds] = secondsOf(changedMs);
}

/** @param discInAlbumName the disc that the album's name gives, or 0 */
function writeTags(columns: Columns, shown: FileDescription & ManualGrouping, discInAlbumName: number): void {
  const { tags } = shown;
  cells[COLUMN.titleHash] = hashOf(plainName(tags.title));
  cells[COLUMN.artistHash] = hashOf(leadArtist(tags.artist));

  // "Live (Disc 2)" is often the only sign of the disc, while the disc tag says 1.
  cells[COLUMN.disc] = capped(discInAlbumName || tags.disc);
  cells[COLUMN.taggedDisc] = capped(tags.disc);
  cells[COLUMN.track] = capped(tags.track);
  cells[COLUMN.year] = capped(tags.year);

  cells[COLUMN.credit] = columns.credits.numberOf(creditOf(shown));
  cells[COLUMN.albumTags] = columns.albumTags.numberOf(albumTagsOf(shown));
  cells[COLUMN.taggedAlbumCredit] = columns.credits.numberOf(albumCreditOf(shown));
  cells[COLUMN.genres] = columns.genres.numberOf(tags.genre);
}

/** A picture that the shown file lacks may come from another file of the entry. */
function writePictures(columns: Columns, shown: FileDescription, others: readonly FileDescription[]): void {
  const cover = shown.details.cover ?? others.find((other) => other.details.cover)?.details.cover;
  cells[COLUMN.cover] = columns.covers.numberOf(cover?.id ?? '');
  const unusedCover =
    shown.details.unusedCover ?? others.find((other) => other.details.unusedCover)?.details.unusedCover;
  cells[COLUMN.unusedCover] = unusedCover && unusedCover !== cover?.id ? columns.covers.numberOf(unusedCover) : 0;

  const [artistPicture, picturedArtist] = pictureTextsOf([shown, ...others]);
  cells[COLUMN.artistPicture] = columns.covers.numberOf(artistPicture);
  cells[COLUMN.picturedArtist] = columns.texts.numberOf(picturedArtist);

  const guest = guestPictureOf([shown, ...others]);
  cells[COLUMN.guestPicture] = columns.covers.numberOf(guest?.id ?? '');
  cells[COLUMN.picturedGuest] = columns.texts.numberOf(guest ? pictureKeyOf(guest.artist, 'guest') : '');
}

/** Writes the cells by which grouping finds the other songs of an album. @param album its name without the disc */
function writeAlbumClues(columns: Columns, entry: Entry, { tags, details }: FileDescription, album: string): void {
  cells[COLUMN.fileAlbum] = entry.album;

  // A file that a cue sheet splits isn't listed itself, and neither are the tracks of a book.
  const isSplitByCueSheet = entry.state === 'image' || entry.role === 'chapter';
  const isAlbumTrack = album !== '' && !isSplitByCueSheet;
  const isInFolder = isAlbumTrack && details.folder !== '';
  cells[COLUMN.folder] = isInFolder ? columns.texts.numberOf(`${details.folder} ${plainName(album)}`) : 0;

  const hasYearAndTrackTotal = tags.year > 0 && tags.track > 0 && details.tracks >= tags.track;
  if (isAlbumTrack && hasYearAndTrackTotal) {
    cells[COLUMN.albumAndYear] = hashOf(`${plainName(album)} ${tags.year}`) || 1; // 0 means "none"
    cells[COLUMN.trackTotal] = capped(details.tracks);
  }

  cells[COLUMN.nameNumbers] = columns.texts.numberOf(entry.places.nameNumbers);
  cells[COLUMN.allFolders] = columns.texts.numberOf(entry.places.folders);
}

/** @param shown the entry's description with people's corrections applied
 *  @param isOwn whether this machine has a file with the entry's audio */
export function describeRow(
  columns: Columns,
  entry: Entry,
  shown: FileDescription & ManualGrouping,
  isOwn: boolean,
): DescribedRow {
  const { description: original, owners } = entry.shown;
  const { tags, details } = shown;
  const { album, disc } = splitDisc(tags.album);
  const others = shown === original ? entry.others : [original, ...entry.others];

  cells.fill(0);
  writeId(COLUMN.id, entry.id);
  writeId(COLUMN.audio, shown.song);
  writeId(COLUMN.recording, mergeKeyOf(shown.recording) || details.musicBrainz.recording, 2);

  // The match decides which entries share a correction, so it must come from the uncorrected tags.
  const isOriginalVague = isVague(original);
  if (!isOriginalVague && entry.role !== 'chapter') writeMatch(original);
  const isShownVague = shown === original ? isOriginalVague : isVague(shown);
  cells[COLUMN.flags] =
    flagsOf(entry, shown) | spokenFlagsOf(shown, original) | (isOwn ? FLAG.own : 0) | (isShownVague ? FLAG.vague : 0);

  writeAudio(columns, shown);
  writeDates(details, others);
  writeTags(columns, shown, disc);
  writePictures(columns, shown, others);
  cells[COLUMN.addedBy] = columns.peers.numberOf(owners[0] ?? '');
  cells[COLUMN.keywords] = columns.texts.numberOf(keywordsOf(shown, others));
  cells[COLUMN.successor] = columns.successors.numberOf(entry.successor ?? '');

  writeAlbumClues(columns, entry, shown, album);
  cells[COLUMN.spokenFolders] = columns.texts.numberOf(spokenFoldersOf(entry, shown, original));

  cells[COLUMN.longAlbum] = longNameCell('album', { original, shown });
  cells[COLUMN.longArtist] = longNameCell('artist', { original, shown });

  return { cells, title: Buffer.from(tags.title), details: encodeKept(details) };
}
