// The summary that `import` prints.
import type { ImportJson, ImportSummaryJson } from '../../lib/api/imports.ts';
import { type Column, type Look, table } from './table.ts';
import { plural, printable } from './text.ts';

const MISSING_SHOWN = 20;
const TALLIES = [
  ['playlists', 'Playlists'],
  ['playlistSongs', 'Songs in playlists'],
  ['likes', 'Likes'],
  ['ratings', 'Ratings'],
  ['hidden', 'Hidden songs'],
  ['plays', 'Plays'],
] as const;

function tallyLines(summary: ImportSummaryJson, isPreview: boolean, look: Look): string[] {
  const rows = TALLIES.flatMap(([key, label]) => {
    const counts = [summary[key].added, summary[key].known, summary[key].missing];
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

function missingLines({ missing, missingSongs, playlistSongs, likes }: ImportSummaryJson): string[] {
  if (missingSongs === 0) return [];
  const shown = missing.slice(0, MISSING_SHOWN);
  const more = missingSongs - shown.length;
  return [
    '',
    `${plural(missingSongs, 'song is', 'songs are')} not in your library:`,
    ...shown.map(({ artist, title }) => `  ${printable(artist ? `${artist} - ${title}` : title)}`),
    ...(more > 0 ? [`  and ${more.toLocaleString('en')} more (--json lists ${plural(missing.length, 'song')})`] : []),
    ...(playlistSongs.missing + likes.missing > 0
      ? ['Playlist entries and likes take effect when you add these songs.']
      : []),
  ];
}

export function importText(
  { files, profile, state, summary, acknowledged }: ImportJson,
  { skipped, look }: { readonly skipped: number; readonly look: Look },
): string {
  if (summary === null) return '';
  const isPreview = state === 'previewed';
  const formats = [...new Set(files.flatMap((file) => file.formats))].join(', ');
  const notes = [
    skipped > 0 && `Skipped ${plural(skipped, 'file')} with nothing to import.`,
    summary.playsBeforeClear > 0 &&
      `Skipped ${plural(summary.playsBeforeClear, 'play')} from before you cleared your listening history.`,
    summary.arePlaylistsPrivate && summary.playlists.added > 0 && 'Imported playlists are private.',
    acknowledged === 'local only' && 'Saved on this computer only, because no others are reachable.',
    isPreview && 'Nothing was changed. To import, run the command again without --dry-run.',
  ].filter((note) => note !== false);
  return [
    printable(`${isPreview ? 'Preview' : 'Import'} for ${profile}${formats && ` (${formats})`}`),
    ...tallyLines(summary, isPreview, look),
    ...missingLines(summary),
    ...(notes.length > 0 ? ['', ...notes] : []),
  ].join('\n');
}
