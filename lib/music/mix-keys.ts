// Identifies a daily mix from one day to the next.
import { contentId, type PlaylistId } from '../ids.ts';

export const mixKey = ({ kind, name }: { readonly kind: string; readonly name: string }): string =>
  contentId('mix', `${kind} ${name}`);

/** The kinds of the mixes that music apps can get, by key. A person chooses one by pinning its key like a playlist. */
export const APP_MIXES = new Map(
  (['forgotten', 'new'] as const).map((kind) => [mixKey({ kind, name: '' }) as PlaylistId, kind]),
);
