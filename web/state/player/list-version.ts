// Tells whether a queue still has the list that a page shows. The source of a list that changes from day to day ends in
// a checksum of its songs, so every device can tell, whatever has been done to the queue since.
import { currentOf, isAutoplayed, type Queue, type Source } from './queue.ts';

const CHANGING_LISTS = /^\/(playlists\/|mixes\/|liked)/;
const VERSION = /[?&]v=\w+$/;

/** @param contents a text that changes whenever the list does */
export function withVersion<Some extends Source>(source: Some, contents: string): Some {
  if (!CHANGING_LISTS.test(source.href) || hasVersion(source)) return source;

  let checksum = 0;
  for (const character of contents) checksum = (Math.imul(checksum, 31) + character.charCodeAt(0)) >>> 0;
  return { ...source, href: `${source.href}${source.href.includes('?') ? '&' : '?'}v=${checksum.toString(36)}` };
}

export const hasVersion = ({ href }: Source): boolean => VERSION.test(href);

/** Whether a queue is playing this list. A source without a version stands for all of them. */
export const isFrom = (queue: Queue, { href }: Source): boolean =>
  [queue.source.href, queue.source.href.replace(VERSION, '')].includes(href) &&
  !isAutoplayed(currentOf(queue), queue.source);
