// Finds the playlist that somebody names, and the items at its numbers. Requests name items by id, because numbers
// change while others edit.
import type { ItemJson, PlaylistJson, PlaylistPageJson } from '../../lib/api/playlists.ts';
import { PeerError } from '../../lib/errors.ts';
import { shortId } from '../../lib/ids.ts';
import { PLAYLIST_NAME_CHARACTERS_MAX } from '../../lib/limits.ts';
import { comparable, folded, typedName } from '../../lib/typed-names.ts';
import type { Client } from '../client.ts';
import { plural, printable } from '../output/text.ts';
import { program } from '../program.ts';
import { partPlaylistName } from './playlist-name.ts';

const ID_START = /^[0-9a-f]{4,32}$/i;
const ITEM_ID = /^[0-9a-f]{16}$/;
const NUMBER = /^\d{1,9}$/;

/** Finds a playlist of this profile by its name, or anybody's by the start of its id.
 *  @throws PeerError NOT_FOUND, BAD_USAGE if several fit */
export async function findPlaylist(client: Client, asked: string, profile: string): Promise<PlaylistJson> {
  return choosePlaylist(await readPlaylists(client), asked, profile);
}

/** Finds the playlist that the first words name. The other words are for songs.
 *  @throws PeerError NOT_FOUND, BAD_USAGE */
export async function findPlaylistAndWords(
  client: Client,
  typed: readonly string[],
  profile: string,
): Promise<{ readonly playlist: PlaylistJson; readonly words: readonly string[] }> {
  const all = await readPlaylists(client);
  const isTerminal = Boolean(process.stdin.isTTY && process.stderr.isTTY);
  const isMine = (name: string): boolean => fittingPlaylists(all, name, profile).length > 0;
  const isSomebodys = (name: string): boolean => all.some((playlist) => isNamed(playlist, name));
  const { name, words } = partPlaylistName(typed, { isPlaylist: isMine, isTerminal }) ??
    partPlaylistName(typed, { isPlaylist: isSomebodys, isTerminal }) ?? { name: typed[0] ?? '', words: [] };
  return { playlist: choosePlaylist(all, name, profile), words };
}

const readPlaylists = (client: Client): Promise<readonly PlaylistJson[]> => client.api('GET /api/playlists');

function choosePlaylist(all: readonly PlaylistJson[], asked: string, profile: string): PlaylistJson {
  typedName(asked, { what: 'a playlist name', charactersMax: PLAYLIST_NAME_CHARACTERS_MAX });
  const fitting = fittingPlaylists(all, asked, profile);
  const [playlist, another] = fitting;
  if (another) {
    const candidates = fitting.map(({ name, owner, id }) => `${name} (${owner}, ${id.slice(0, 12)})`);
    throw new PeerError(
      'BAD_USAGE',
      printable(`'${asked}' matches more than one playlist: ${candidates.join(', ')}; use an ID that matches only one`),
    );
  }
  if (playlist) return playlist;
  const ofOthers = all.find((one) => isNamed(one, asked));
  const hint = ofOthers
    ? `to use ${ofOthers.owner}'s, add --profile '${ofOthers.owner}'`
    : `see: ${program} playlist list (names with spaces need quotes)`;
  throw new PeerError('NOT_FOUND', printable(`${profile} has no playlist named '${asked}'; ${hint}`));
}

function fittingPlaylists(all: readonly PlaylistJson[], asked: string, profile: string): readonly PlaylistJson[] {
  const isMine = ({ owner }: PlaylistJson): boolean => comparable(owner) === comparable(profile);
  const hasId = ({ id }: PlaylistJson): boolean => ID_START.test(asked) && id.startsWith(asked.toLowerCase());
  return all.filter((playlist) => (isNamed(playlist, asked) && isMine(playlist)) || hasId(playlist));
}

const isNamed = ({ name }: PlaylistJson, asked: string): boolean => comparable(name) === comparable(folded(asked));

/** Reads a playlist with all of its items, page by page. */
export async function readPlaylist(client: Client, id: string): Promise<PlaylistPageJson> {
  const items: ItemJson[] = [];
  for (;;) {
    const page = await client.api('GET /api/playlists/:id', { params: { id }, query: { offset: items.length } });
    items.push(...page.items);
    if (page.items.length === 0 || items.length >= page.songs) return { ...page, items };
  }
}

/** Finds an item of a playlist.
 *  @param asked number in the list, from 1, or whole id as --json has it
 *  @throws PeerError BAD_USAGE, NOT_FOUND */
export function itemAt({ name, items }: PlaylistPageJson, asked: string): ItemJson {
  const item = ITEM_ID.test(asked) ? items.find(({ id }) => id === asked) : items[numberIn(asked) - 1];
  if (item) return item;
  throw new PeerError(
    'NOT_FOUND',
    printable(`there is no song at position ${asked} in ${name}, which has ${plural(items.length, 'song')}`),
  );
}

/** @throws PeerError BAD_USAGE */
export function numberIn(asked: string): number {
  if (NUMBER.test(asked) && Number(asked) > 0) return Number(asked);
  throw new PeerError('BAD_USAGE', `invalid position '${asked}'; the first song in a playlist is 1`);
}

export const nameAndId = ({ name, id }: Pick<PlaylistJson, 'name' | 'id'>): string =>
  `${printable(name)} (${shortId(id)})`;
