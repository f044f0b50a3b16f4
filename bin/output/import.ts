// Formats the output of `import`.
import type {
  ImportJson,
  ImportSummaryJson,
  PastImportJson,
  TableHeadings,
  UndoneImportJson,
} from '../../lib/api/imports.ts';
import { entryFor } from '../../lib/api/later-values.ts';
import type { PeerError } from '../../lib/errors.ts';
import { shortId } from '../../lib/ids.ts';
import {
  hasWaitingData,
  IMPORT_COUNTS,
  type ImportCount,
  type ImportCounts,
  isAheadOfScan,
  type LeftOutReason,
  shownTally,
} from '../../lib/user-data/import-counts.ts';
import { runHere } from './advice.ts';
import { type Column, type Look, table } from './table.ts';
import { formatAge, plural, printable, quoted } from './text.ts';
import { wishlistLines } from './wishlist.ts';

/** The files of a folder that were not imported. */
export interface OmittedFiles {
  /** Files that are neither exports nor tables (CSV and the like). */
  readonly unknown: string[];
  /** Tables that were skipped because they are beside a service's export, from which they were probably made. */
  readonly tables: string[];
  readonly refused: { readonly path: string; readonly error: PeerError }[];
}

const MISSING_SHOWN = 5;
const LOCAL_ONLY = 'Saved on this computer only, because no others are reachable.';
const LABELS: Record<ImportCount, { row: string; one: string; many?: string }> = {
  playlists: { row: 'Playlists', one: 'playlist' },
  playlistSongs: { row: 'Songs in playlists', one: 'playlist entry', many: 'playlist entries' },
  likes: { row: 'Likes', one: 'like' },
  ratings: { row: 'Ratings', one: 'rating' },
  hidden: { row: 'Hidden songs', one: 'hidden song' },
  plays: { row: 'Plays', one: 'play' },
  dates: { row: 'Dates added', one: 'date' },
};
const LEFT_OUT: Record<LeftOutReason, string> = {
  short: 'Skipped or played for under 30 seconds',
  private: 'Played in a private session',
  repeated: 'Plays listed more than once',
  notMusic: 'Podcasts, audiobooks, videos and radio',
  incomplete: 'Missing a title, artist or time',
  future: 'Dated in the future',
};

/** Says how a file was read whose format had to be guessed. */
function guessLine({ name, format, headings }: { name: string; format: string; headings?: TableHeadings }): string {
  if (!headings) return `${name} was read as the format that it most resembles (${format}). Check the result.`;
  const columns = Object.entries(headings).map(([field, heading]) => `${field}s from "${heading}"`);
  return `${name} was read as a ${headings.time ? 'listening history' : 'playlist'}: ${columns.join(', ')}.`;
}

function tallyLines(summary: ImportSummaryJson, isPreview: boolean, look: Look): string[] {
  const rows = IMPORT_COUNTS.flatMap((name) => {
    const { added, known, missing } = shownTally(summary, name);
    const label = LABELS[name].row;
    const counts = [added, known, missing];
    return counts.some((count) => count > 0) ? [[label, ...counts.map((count) => count.toLocaleString('en'))]] : [];
  });
  if (rows.length === 0) return ['Found nothing to import.'];
  const counts = [isPreview ? 'TO ADD' : 'ADDED', 'ALREADY HERE', 'NOT IN LIBRARY'];
  const columns: Column[] = [
    { name: '', share: 0 },
    ...counts.map((name): Column => ({ name, share: 0, align: 'right' })),
  ];
  return table(columns, rows, look);
}

function missingLines(summary: ImportSummaryJson): string[] {
  const { missing, missingSongs } = summary;
  if (missingSongs === 0) return [];
  const shown = missing.slice(0, MISSING_SHOWN);
  const more = missingSongs - shown.length;
  return [
    '',
    `${plural(missingSongs, 'song is', 'songs are')} not in your library:`,
    ...shown.map(({ artist, title }) => `  ${printable(artist ? `${artist} - ${title}` : title)}`),
    ...(more > 0 ? [`  and ${more.toLocaleString('en')} more (--json lists ${plural(missing.length, 'song')})`] : []),
    ...(summary.playlistSongs.missing > 0 || hasWaitingData(summary)
      ? ['Plays, likes, ratings, hidden marks, dates and playlist entries take effect when you add these songs.']
      : []),
  ];
}

const scanLines = (): string[] => [
  'The music folders are still being scanned, so some of your songs may not have been found yet.',
  `To see the progress, ${runHere('status')}`,
];

const omittedLines = ({ unknown, tables, refused }: OmittedFiles): string[] => [
  ...(unknown.length > 0 ? [`Skipped ${plural(unknown.length, 'file')} with nothing to import.`] : []),
  ...(tables.length > 0 ? ["Skipped these tables beside a service's export. To import one, give its path:"] : []),
  ...tables.map((path) => `  ${printable(path)}`),
  ...(refused.length > 0 ? [`Refused ${plural(refused.length, 'table')}:`] : []),
  ...refused.map(({ error }) => `  ${printable(error.message)}`),
];

const droppedDatesLine = (dates: number): string =>
  `Unclear dates left out: ${dates.toLocaleString('en')}. This doesn't affect their songs. To keep the dates, write them like 2025-06-13.`;

export const unsureLine = (file: string): string =>
  `The letters in ${printable(file)} may have been misread. If the missing songs look garbled, save it as UTF-8 and import it again.`;

export function importText(
  { id, files, profile, state, summary, acknowledged }: ImportJson,
  { omitted, look }: { readonly omitted: readonly OmittedFiles[]; readonly look: Look },
): string {
  if (summary === null) return '';
  const isPreview = state === 'previewed';
  const { wishlist, leftOut = [] } = summary;
  const formats = [...new Set(files.flatMap((file) => file.formats))].join(', ');
  const notes = [
    ...files.flatMap(({ guessed = [] }) => guessed).map((guess) => printable(guessLine(guess))),
    shownTally(summary, 'dates').added > 0 && 'Dates added apply to everyone who uses this library.',
    ...(isAheadOfScan(summary) ? scanLines() : []),
    summary.followed !== undefined && followedLine(summary.followed, summary.playlistFiles ?? 0),
    summary.albumPlaylists !== undefined && albumsLine(summary.albumPlaylists),
    summary.droppedDates !== undefined && droppedDatesLine(summary.droppedDates),
    summary.unsureFile !== undefined && unsureLine(summary.unsureFile),
    ...omitted.flatMap(omittedLines),
    summary.arePlaylistsPrivate && summary.playlists.added > 0 && 'Imported playlists are private.',
    acknowledged === 'local only' && LOCAL_ONLY,
    !isPreview &&
      Boolean(wishlist?.total) &&
      `To see the whole wishlist, ${runHere(`wishlist --profile ${quoted(profile)}`)}`,
    !isPreview && `To undo this import, ${runHere(`import --undo ${shortId(id)}`)}`,
    isPreview && 'Nothing was changed. To import, run the command again without --dry-run.',
  ].filter((note) => note !== false);
  return [
    printable(`${isPreview ? 'Preview' : 'Import'} for ${profile}${formats && ` (${formats})`}`),
    ...tallyLines(summary, isPreview, look),
    ...(leftOut.length > 0 ? ['', 'Left out:'] : []),
    ...leftOut.map(({ reason, count }) => `  ${entryFor(LEFT_OUT, reason) ?? reason}: ${count.toLocaleString('en')}`),
    ...missingLines(summary),
    ...(wishlist?.total ? ['', ...wishlistLines(wishlist, look)] : []),
    ...(notes.length > 0 ? ['', ...notes] : []),
  ].join('\n');
}

const albumsLine = (files: number): string =>
  `Skipped ${plural(files, 'playlist file that only repeats', 'playlist files that only repeat')} an album.`;

const followedLine = (followed: number, files: number): string =>
  `Following ${plural(followed, 'playlist file')}.` +
  (files > followed ? ` Copied ${files - followed} that could not be followed in a music folder.` : '');

const countsText = (counts: ImportCounts): string =>
  IMPORT_COUNTS.filter((name) => counts[name] > 0)
    .map((name) => plural(counts[name], LABELS[name].one, LABELS[name].many))
    .join(', ');

export const filesText = ({ files, fileCount }: PastImportJson): string =>
  printable(files.join(', ') + (fileCount > files.length ? ` and ${fileCount - files.length} more` : ''));

export function pastImportsText(all: readonly PastImportJson[]): string {
  if (all.length === 0) return 'No imports to undo.';
  const lines = all.flatMap((past) => [
    `${shortId(past.id)}  ${filesText(past)}, for ${printable(past.profile)}, ${formatAge(Math.max(0, Date.now() - past.importedAtMs))} ago`,
    `  Added ${countsText(past.added) || 'nothing new'}`,
  ]);
  return [...lines, '', `To undo one, ${runHere('import --undo ID')}`].join('\n');
}

export const undoneText = ({ profile, removed, handedOver, keptPlaylists, acknowledged }: UndoneImportJson): string =>
  [
    `Undid the import for ${profile}. Removed ${countsText(removed) || 'nothing'}.`,
    'Anything that was changed since, or is also in another import, was kept.',
    ...(handedOver ? [`Another import now lists ${countsText(handedOver)}. Undo that one to remove them.`] : []),
    ...keptPlaylists.map((name) => `Kept the playlist ${name}, because it was edited.`),
    ...(acknowledged === 'local only' ? [LOCAL_ONLY] : []),
  ]
    .map(printable)
    .join('\n');
