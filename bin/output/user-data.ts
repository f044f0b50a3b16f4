// Playlists, stars and ratings as they look in a terminal.
import type { WrittenJson } from '../../lib/api/fields.ts';
import type { ItemJson, PlaylistJson, PlaylistPageJson } from '../../lib/api/playlists.ts';
import type { RatingJson } from '../../lib/api/ratings.ts';
import type { MissingJson, SongJson } from '../../lib/api/songs.ts';
import type { StarJson } from '../../lib/api/stars.ts';
import { entryFor } from '../../lib/api/later-values.ts';
import { formatDuration } from '../../lib/text/duration-text.ts';
import { shortId } from '../../lib/ids.ts';
import type { FileProblem } from '../../lib/user-data/file-problems.ts';
import { rulesLine } from '../options/playlist-rules.ts';
import { runHere } from './advice.ts';
import { type Column, type Look, table } from './table.ts';
import { plural, printable } from './text.ts';

export const titleOf = ({ artist, title }: Pick<SongJson, 'artist' | 'title'>): string =>
  printable(artist ? `${artist} - ${title}` : title);

/** Title of a song, or its id if its tags are unknown. */
export const titleOrId = (song: Pick<SongJson, 'artist' | 'title'> | null | undefined, id: string): string =>
  song ? titleOf(song) : `song ${shortId(id)}`;

/** Tells that a change is written: one JSON document for programs, one line for people. A second line warns if no other
 *  machine has the change yet. */
export function tellWritten<T extends WrittenJson>(
  { json }: { readonly json?: boolean },
  answer: T,
  line: string,
): void {
  const where =
    answer.acknowledged === 'local only' ? '(saved on this computer only, because no others are reachable)\n' : '';
  process.stdout.write(json ? `${JSON.stringify(answer)}\n` : `${line}\n${where}`);
}

const FILE_PROBLEMS: Record<FileProblem, string> = {
  missing: 'is on a disconnected disk, or is no longer in a music folder',
  tooLarge: 'is too large for a playlist',
  incomplete: 'is empty or incomplete',
  unreadable: 'cannot be read',
};

function fileProblemLines({ id, name, fileProblem, followsFolder }: PlaylistJson): string[] {
  if (!fileProblem) return [];
  const source = followsFolder ? 'folder' : 'file';
  return [
    `${printable(name)} is not being updated, because its ${source} ${entryFor(FILE_PROBLEMS, fileProblem) ?? FILE_PROBLEMS.unreadable}.`,
    `To keep it as an ordinary playlist, ${runHere(`playlist detach ${shortId(id)}`)}`,
  ];
}

export function playlistTable(
  playlists: readonly PlaylistJson[],
  { width, colors, owners }: Look & { readonly owners: boolean },
): string {
  const someRestricted = playlists.some(({ visibility = 'collaborative' }) => visibility !== 'collaborative');
  const columns: Column[] = [
    { name: 'PLAYLIST', share: 3, paint: colors.bold },
    ...(owners ? [{ name: 'OWNER', share: 2 }] : []),
    ...(someRestricted ? [{ name: 'VISIBILITY', share: 0 }] : []),
    { name: 'SONGS', share: 0, align: 'right' },
    { name: 'ID', share: 0, paint: colors.dim },
  ];
  const rows = playlists.map(({ id, name, owner, songs, visibility = '' }) => [
    name,
    ...(owners ? [owner] : []),
    ...(someRestricted ? [visibility] : []),
    songs.toLocaleString('en'),
    shortId(id),
  ]);
  return [...table(columns, rows, { width, colors }), ...playlists.flatMap(fileProblemLines)].join('\n');
}

export function playlistText(playlist: PlaylistPageJson, { width, colors }: Look): string {
  const { name, owner, items, rules, comment, isFollowing, fileProblem, visibility = 'collaborative' } = playlist;
  const restriction = visibility === 'collaborative' ? '' : ` (${visibility})`;
  const title = `${colors.bold(printable(name))}, ${plural(items.length, 'song')}, by ${printable(owner)}${restriction}`;
  const notes = [...(comment ? [comment] : []), ...(rules ? [rulesLine(rules)] : [])];
  if (fileProblem) notes.push(...fileProblemLines(playlist));
  else if (isFollowing) notes.push(playlist.followsFolder ? 'Follows a folder' : 'Follows a playlist file');
  const head = [title, ...notes.map((note) => colors.dim(printable(note)))].join('\n');
  return items.length === 0 ? head : [head, numberedSongs(items, { width, colors })].join('\n');
}

export const starTable = (stars: readonly StarJson[], look: Look): string => numberedSongs(stars, look);

export const ratingTable = (ratings: readonly RatingJson[], look: Look): string =>
  numberedSongs(ratings, look, { name: 'RATING', cells: ratings.map(({ rating }) => String(rating)) });

/** Stands for the title of a song that nobody has now. Where the title is known, it follows MISSING. */
const GONE = '(unavailable)';
const MISSING = '(missing)';

type Place = {
  readonly songId: string;
  readonly song: SongJson | null;
  readonly called?: ItemJson['called'];
  readonly missing?: MissingJson;
};

/** @param first column before the titles. Default: place in the list */
function numberedSongs(
  places: readonly Place[],
  { width, colors }: Look,
  first = { name: '#', cells: places.map((_, i) => String(i + 1)) },
): string {
  const wide = width >= 70;
  const columns: Column[] = [
    { name: first.name, share: 0, align: 'right', paint: colors.dim },
    {
      name: 'TITLE',
      share: 4,
      paint: (text) =>
        (text.trim().startsWith(GONE) || text.trim().startsWith(MISSING) ? colors.dim : colors.bold)(text),
    },
    { name: 'ARTIST', share: 3 },
    ...(wide ? [{ name: 'ALBUM', share: 3 }] : []),
    { name: 'TIME', share: 0, align: 'right' },
    { name: 'ID', share: 0, paint: colors.dim },
  ];
  const rows = places.map(({ songId, song, missing, called = missing }, i) => [
    first.cells[i] as string,
    song ? song.title : called ? `${MISSING} ${called.title}` : GONE,
    song?.artist || called?.artist || '-',
    ...(wide ? [song?.album || called?.album || '-'] : []),
    song ? formatDuration(song.durationMs) : '-',
    shortId(songId),
  ]);
  return table(columns, rows, { width, colors }).join('\n');
}
