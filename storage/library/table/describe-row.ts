// Computes the cells of a row from a catalog entry.
import { hash } from 'node:crypto';
import { encode } from '../../../lib/codec.ts';
import { encodeDetails, type FileDetails, NO_DETAILS } from '../../../lib/music/file-details.ts';
import { type FileDescription, sizeOf } from '../../../lib/music/song.ts';
import { guestPictureOf, pictureKeyOf, pictureTextsOf } from '../artist-picture-rank.ts';
import type { Entry } from '../entries.ts';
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

/** The first cell finds the candidates for a match, so it ignores guests in the title. The second one doesn't. */
function writeMatch(description: FileDescription): void {
  const { title } = description.tags;
  writeId(COLUMN.match, matchOf(description, title), 2);
  const bareTitle = titleWithoutGuests(title);
  if (bareTitle !== title) writeId(COLUMN.match, matchOf(description, bareTitle), 1);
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
  const { tags, details, excerpt } = shown;
  const { album, disc } = splitDisc(tags.album);
  const others = shown === original ? entry.others : [original, ...entry.others];

  cells.fill(0);
  writeId(COLUMN.id, entry.id);
  writeId(COLUMN.audio, shown.song);
  writeId(COLUMN.recording, mergeKeyOf(shown.recording) || details.musicBrainz.recording, 2);

  const isOriginalVague = isVague(original);
  if (!isOriginalVague) writeMatch(original);

  const sizeBytes = excerpt ? Math.round((shown.bitrate * shown.durationMs) / 8_000) : sizeOf(shown);
  cells[COLUMN.sizeBytes] = sizeBytes % 2 ** 32;
  cells[COLUMN.sizeBytes + 1] = Math.floor(sizeBytes / 2 ** 32);

  cells[COLUMN.flags] =
    (entry.state === 'gone' ? 0 : FLAG[entry.state]) |
    (excerpt ? FLAG.cueTrack : entry.id === shown.song ? 0 : FLAG.reissue) |
    (isOwn ? FLAG.own : 0) |
    (entry.places.wasPart ? FLAG.deletedPart : 0) |
    (details.trackVersion === '' ? 0 : FLAG.versioned) |
    (titleWithoutGuests(tags.title) === tags.title ? 0 : FLAG.guestInTitle) |
    ((shown === original ? isOriginalVague : isVague(shown)) ? FLAG.vague : 0);

  cells[COLUMN.titleHash] = hashOf(plainName(tags.title));
  cells[COLUMN.artistHash] = hashOf(leadArtist(tags.artist));

  // "Live (Disc 2)" is often the only sign of the disc, while the disc tag says 1.
  cells[COLUMN.disc] = Math.min(disc || tags.disc, CELL_MAX);
  cells[COLUMN.track] = Math.min(tags.track, CELL_MAX);
  cells[COLUMN.year] = Math.min(tags.year, CELL_MAX);
  cells[COLUMN.durationMs] = shown.durationMs;

  cells[COLUMN.addedSeconds] = Math.min(Math.floor(details.addedMs / 1_000), CELL_MAX);
  const firstAddedMs = others.reduce(
    (first, other) => Math.min(first, other.details.addedMs || first),
    details.addedMs,
  );
  cells[COLUMN.firstAddedSeconds] = Math.min(Math.floor(firstAddedMs / 1_000), CELL_MAX);

  cells[COLUMN.quality] = qualityOf(shown);
  cells[COLUMN.addedBy] = columns.peers.numberOf(owners[0] ?? '');
  cells[COLUMN.credit] = columns.credits.numberOf(creditOf(shown));
  cells[COLUMN.albumTags] = columns.albumTags.numberOf(albumTagsOf(shown));
  cells[COLUMN.taggedAlbumCredit] = columns.credits.numberOf(albumCreditOf(shown));
  cells[COLUMN.genres] = columns.genres.numberOf(tags.genre);

  const cover = details.cover ?? others.find((other) => other.details.cover)?.details.cover;
  cells[COLUMN.cover] = columns.covers.numberOf(cover?.id ?? '');
  const [artistPicture, picturedArtist] = pictureTextsOf([shown, ...others]);
  cells[COLUMN.artistPicture] = columns.covers.numberOf(artistPicture);
  cells[COLUMN.picturedArtist] = columns.texts.numberOf(picturedArtist);

  const guest = guestPictureOf([shown, ...others]);
  cells[COLUMN.guestPicture] = columns.covers.numberOf(guest?.id ?? '');
  cells[COLUMN.picturedGuest] = columns.texts.numberOf(guest ? pictureKeyOf(guest.artist, 'guest') : '');

  cells[COLUMN.keywords] = columns.texts.numberOf(keywordsOf(shown, others));
  cells[COLUMN.successor] = columns.successors.numberOf(entry.successor ?? '');

  cells[COLUMN.fileAlbum] = entry.album;
  const isInFolder = album !== '' && details.folder !== '' && entry.state !== 'image';
  cells[COLUMN.folder] = isInFolder ? columns.texts.numberOf(`${details.folder} ${plainName(album)}`) : 0;
  if (album !== '' && entry.state !== 'image' && tags.year > 0 && tags.track > 0 && details.tracks >= tags.track) {
    cells[COLUMN.albumAndYear] = hashOf(`${plainName(album)} ${tags.year}`) || 1;
    cells[COLUMN.trackTotal] = Math.min(details.tracks, CELL_MAX);
  }

  cells[COLUMN.nameNumbers] = columns.texts.numberOf(entry.places.nameNumbers);
  cells[COLUMN.allFolders] = columns.texts.numberOf(entry.places.folders);

  cells[COLUMN.format] = columns.formats.numberOf(formatOf(shown));
  cells[COLUMN.bitrate] = Math.min(shown.bitrate, CELL_MAX);
  cells[COLUMN.taggedDisc] = Math.min(tags.disc, CELL_MAX);
  cells[COLUMN.changedSeconds] = Math.min(Math.floor(details.changedMs / 1_000), CELL_MAX);
  cells[COLUMN.shownFile] = cellOf(shown.file);
  cells[COLUMN.startFrames] = Math.min(excerpt?.startFrames ?? 0, CELL_MAX);
  cells[COLUMN.endFrames] = Math.min(excerpt?.endFrames ?? 0, CELL_MAX);

  return { cells, title: Buffer.from(tags.title), details: encodeKept(details) };
}
