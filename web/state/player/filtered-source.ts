import { withQuery } from '../../components/navigate.ts';
import type { Source } from './queue.ts';

/** A filtered list is another thing to play than the whole one, so its Play button mustn't resume the other. */
export const filteredSource = ({ name, href }: Source, filter: string | undefined): Source => ({
  name,
  href: withQuery(href, { filter: filter || undefined }),
});
