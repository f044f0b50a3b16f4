// Suggested songs as a terminal shows them, each with the reason why it is there.
import type { SuggestionJson } from '../../lib/api/recommendations.ts';
import { shortId } from '../../lib/ids.ts';
import { type Colors, type Column, table } from './table.ts';

export function suggestionTable(
  suggestions: readonly SuggestionJson[],
  { width, colors }: { readonly width: number; readonly colors: Colors },
): string {
  const columns: Column[] = [
    { name: 'TITLE', share: 3, paint: colors.bold },
    { name: 'ARTIST', share: 2 },
    { name: 'REASON', share: 4 },
    { name: 'ID', share: 0, paint: colors.dim },
  ];
  const rows = suggestions.map(({ song, why }) => [song.title, song.artist, why, shortId(song.id)]);
  return table(columns, rows, { width, colors }).join('\n');
}
