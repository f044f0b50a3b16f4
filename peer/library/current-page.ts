// Leads a stored address, such as a queue's source, to the album or artist that it means today.
import type { Library } from '../../storage/library/library.ts';

interface Page {
  readonly name: string;
  readonly href: string;
}

/** Any other page stays as it is, and so does one whose album or artist is gone. */
export function currentPage<T extends Page>(page: T, library: Pick<Library, 'album' | 'artist'>): T {
  const [, section, id, query = ''] = /^\/(albums|artists)\/([\w-]+)(\?.*)?$/.exec(page.href) ?? [];
  const found = id && (section === 'albums' ? library.album(id) : library.artist(id));
  return found ? { ...page, name: found.name, href: `/${section}/${found.id}${query}` } : page;
}
