// The source of a list that changes from day to day ends in a checksum of its songs. So every device can tell whether a
// queue was started from the list as it is now, whatever has been done to the queue since.
interface Source {
  readonly href: string;
}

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

export const withoutVersion = ({ href }: Source): string => href.replace(VERSION, '');

export const withVersionOfSongs = <Some extends Source>(
  source: Some,
  songs: readonly { readonly id: string }[],
): Some => withVersion(source, songs.map(({ id }) => id).join());
