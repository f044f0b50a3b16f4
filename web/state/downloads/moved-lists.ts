// Downloads are stored under their addresses. An album's address changes with its name, and may be one that another
// download still has, as when two albums swap names.
import { randomId } from '../../api/this-device.ts';
import type { Download } from '../../storage/downloads.ts';

/** The lists that replace each stored one, by its address. */
export type Moves = ReadonlyMap<string, readonly Download[]>;

/** Gives an album's download an address that no album has, so that it keeps its songs when another album takes its
 *  id. */
export function setAside(download: Download): Download {
  if (download.formerAlbumId) return download;

  const id = `al-${randomId()}`;
  return {
    ...download,
    href: `/albums/${id}`,
    formerAlbumId: download.href.replace('/albums/', ''),
    ...(download.album && { album: { ...download.album, id } }),
  };
}

/** Also moves the albums that would be overwritten. @param unchecked the lists that could not be refreshed */
export function withRoomMade(moves: Moves, unchecked: readonly Download[]): Moves {
  const targets = new Set([...moves.values()].flat().map(({ href }) => href));
  const inTheWay = unchecked.filter(({ href }) => href.startsWith('/albums/') && targets.has(href));
  return new Map([...moves, ...inTheWay.map((list) => [list.href, [setAside(list)]] as const)]);
}
