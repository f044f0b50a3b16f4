// Describes where a queue's songs came from, such as an album or a search. The web app shows the name as a link, so the
// paths here are those of its pages.
import { QUEUE_SOURCE_HREF_CHARACTERS_MAX, QUEUE_SOURCE_NAME_CHARACTERS_MAX } from '../../lib/limits.ts';

export interface Source {
  readonly name: string;
  readonly href: string;
  readonly radio?: readonly string[];
  readonly isLibrary?: boolean;
}

export const LIBRARY_SOURCE: Source = { name: 'All songs', href: '/songs', isLibrary: true };
export const LIKED_SOURCE: Source = { name: 'Liked Songs', href: '/liked' };

export interface Named {
  readonly id: string;
  readonly name: string;
}

/** Leaves out a query that would make the link too long. */
function linkTo(path: string, query: Record<string, string>): string {
  const href = `${path}?${new URLSearchParams(query)}`;
  return href.length > QUEUE_SOURCE_HREF_CHARACTERS_MAX ? path : href;
}

export const pageSource = (kind: 'albums' | 'artists' | 'playlists', { id, name }: Named): Source => ({
  name,
  href: `/${kind}/${id}`,
});

export const searchSource = (q: string): Source => ({
  name: `Search: ${q.slice(0, QUEUE_SOURCE_NAME_CHARACTERS_MAX)}`,
  href: linkTo('/search', { q }),
});

export const radioSource = ({ id, name }: Named): Source => ({
  name: `${name} Radio`,
  href: linkTo(`/radio/${id}`, { name }),
  radio: [id],
});
