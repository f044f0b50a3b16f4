// Formats albums, artists and genres for the terminal.
import type { FoundNamesJson } from '../../lib/api/search.ts';
import type { AlbumPageJson, TrackJson } from '../../lib/api/library.ts';
import { formatDuration } from '../../lib/text/duration-text.ts';
import { shortId } from '../../lib/ids.ts';
import { worksOf } from '../../lib/music/works.ts';
import type { Listed, Lists } from '../resolve/albums.ts';
import { type Column, type Look, moreLine, table } from './table.ts';
import { plural, printable } from './text.ts';

const number = { share: 0, align: 'right' } as const;

export function albumTable({ items, total }: Listed<Lists['albums']>, look: Look): string {
  const columns: Column[] = [
    { name: 'ALBUM', share: 4, paint: look.colors.bold },
    { name: 'ARTIST', share: 3 },
    { name: 'YEAR', ...number },
    { name: 'SONGS', ...number },
    { name: 'TIME', ...number },
  ];
  const rows = items.map(({ name, artist, year, songs, durationMs }) => [
    name,
    artist || '-',
    year ? String(year) : '-',
    songs.toLocaleString('en'),
    formatDuration(durationMs),
  ]);
  return [...table(columns, rows, look), ...moreLine(total - items.length, 'album', look.colors)].join('\n');
}

export function artistTable({ items, total }: Listed<Lists['artists']>, look: Look): string {
  const columns: Column[] = [
    { name: 'ARTIST', share: 1, paint: look.colors.bold },
    { name: 'ALBUMS', ...number },
    { name: 'SONGS', ...number },
  ];
  const rows = items.map(({ name, albums, songs }) => [name, albums.toLocaleString('en'), songs.toLocaleString('en')]);
  return [...table(columns, rows, look), ...moreLine(total - items.length, 'artist', look.colors)].join('\n');
}

export function folderTable(folders: NonNullable<FoundNamesJson['folders']>, look: Look): string {
  const columns: Column[] = [
    { name: 'FOLDER', share: 1, paint: look.colors.bold },
    { name: 'SONGS', ...number },
  ];
  const rows = folders.map((folder) => [
    [...folder.parents, folder].map(({ name }) => name).join('/'),
    folder.songs.toLocaleString('en'),
  ]);
  return table(columns, rows, look).join('\n');
}

export function genreTable({ items, total }: Listed<Lists['genres']>, look: Look): string {
  const columns: Column[] = [
    { name: 'GENRE', share: 1, paint: look.colors.bold },
    { name: 'SONGS', ...number },
  ];
  const rows = items.map(({ name, songs }) => [name, songs.toLocaleString('en')]);
  return [...table(columns, rows, look), ...moreLine(total - items.length, 'genre', look.colors)].join('\n');
}

/** Formats an album with its songs. The artist column only appears if a song's artist differs from the album's. */
export function albumText({ album, tracks }: AlbumPageJson, look: Look): string {
  const discs = new Set(tracks.map(discOf)).size;
  const various = tracks.some(({ artist }) => artist !== album.artist);
  const columns: Column[] = [
    { name: '#', ...number, paint: look.colors.dim },
    { name: 'TITLE', share: 4, paint: look.colors.bold },
    ...(various ? [{ name: 'ARTIST', share: 3 }] : []),
    { name: 'TIME', ...number },
    { name: 'ID', share: 0, paint: look.colors.dim },
  ];
  const rows = tracks.map((track) => [
    `${discs > 1 ? `${discOf(track)}-` : ''}${(track.shownTrack ?? track.track) || '-'}`,
    track.title,
    ...(various ? [track.artist || '-'] : []),
    formatDuration(track.durationMs),
    shortId(track.id),
  ]);

  const facts = [album.artist, album.year || '', plural(album.songs, 'song'), formatDuration(album.durationMs)].filter(
    Boolean,
  );
  const head = `${look.colors.bold(printable(album.name))}, ${printable(facts.join(', '))}`;

  const [columnNames, ...lines] = table(columns, rows, look);
  // The movements of a classical work are listed under the work's title.
  const works = worksOf(tracks);
  const grouped = lines.flatMap((line, i) => {
    const work = works[i] ?? '';
    if (work === (works[i - 1] ?? '')) return line;
    return work === '' ? ['', line] : ['', printable(work), line];
  });
  return [head, columnNames, ...grouped].join('\n');
}

const discOf = ({ disc, shownDisc }: TrackJson): number => shownDisc ?? Math.max(disc, 1);
