// Finds the playlist that somebody names, and the items at its numbers. Requests name items by id, because numbers
// change while others edit.
import type { ItemJson, PlaylistJson, PlaylistPageJson } from '../../lib/api/playlists.ts';
import { PeerError } from '../../lib/errors.ts';
import { shortId } from '../../lib/ids.ts';
import { PLAYLIST_NAME_CHARACTERS_MAX } from '../../lib/limits.ts';
import { foldTyped } from '../../lib/music/searched-names.ts';
import { inEitherSpelling } from '../../lib/music/typed-letters.ts';
import { comparable, folded, typedName } from '../../lib/typed-names.ts';
import type { Client } from '../client.ts';
import { commandFor } from '../output/advice.ts';
import { plural, printable } from '../output/text.ts';
import { splitPlaylistName } from './playlist-name.ts';
import { currentName } from '../options/profile.ts';

const ID_START = /^[0-9a-f]{4,32}$/i;
const ITEM_ID = /^[0-9a-f]{16}$/;
const NUMBER = /^\d{1,9}$/;

/** The access that a command needs. `own` is for what only its owner should do, such as deleting it. */
export type Access = 'edit' | 'own' | 'read';

/** Finds a playlist by the start of its id or by its name. The profile's own playlists come first; someone else's is
 *  found if no other has that name and `access` allows it.
 *  @throws PeerError NOT_FOUND, BAD_USAGE if several fit */
export async function findPlaylist(
  client: Client,
  asked: string,
  profile: string,
  access: Access = 'read',
): Promise<PlaylistJson> {
  return choosePlaylist(await readPlaylists(client, profile), asked, access);
}

/** Finds the playlist that the first words name. The other words are for songs to add to it.
 *  @throws PeerError NOT_FOUND, BAD_USAGE */
export async function findPlaylistAndWords(
  client: Client,
  typed: readonly string[],
  profile: string,
): Promise<{ readonly playlist: PlaylistJson; readonly words: readonly string[] }> {
  const playlists = await readPlaylists(client, profile);
  const isTerminal = Boolean(process.stdin.isTTY && process.stderr.isTTY);
  const isMine = (name: string): boolean => fittingPlaylists(playlists.all, name, playlists.profile).length > 0;
  const isSomebodys = (name: string): boolean => playlists.shared.some((playlist) => isNamed(playlist, name));
  const { name, words } = splitPlaylistName(typed, { isPlaylist: isMine, isTerminal }) ??
    splitPlaylistName(typed, { isPlaylist: isSomebodys, isTerminal }) ?? { name: typed[0] ?? '', words: [] };
  return { playlist: choosePlaylist(playlists, name, 'edit'), words };
}

interface Playlists {
  /** The current name of the person who is asking. */
  readonly profile: string;
  readonly all: readonly PlaylistJson[];
  /** Other people's playlists that the profile may see. */
  readonly shared: readonly PlaylistJson[];
}

/** The computer's token sees every playlist, so the command has to leave out the private ones itself. */
async function readPlaylists(client: Client, name: string): Promise<Playlists> {
  const [all, profile] = await Promise.all([client.api('GET /api/playlists'), currentName(client, name)]);
  const others = all.filter(
    ({ owner, visibility }) => comparable(owner) !== comparable(profile) && visibility !== 'private',
  );
  // With accounts, a smart playlist may be based on private listening or on a private playlist.
  const hidesSmart = others.some(({ rules }) => rules) && (await hasAccounts(client));
  return { profile, all, shared: hidesSmart ? others.filter(({ rules }) => !rules) : others };
}

const hasAccounts = async (client: Client): Promise<boolean> => (await client.api('GET /api/users')).length > 0;

const allows = ({ visibility }: PlaylistJson, access: Access): boolean =>
  access === 'read' || (access === 'edit' && visibility !== 'visible');

function choosePlaylist({ profile, all, shared }: Playlists, asked: string, access: Access): PlaylistJson {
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
  const ofOthers = shared.filter((one) => isNamed(one, asked));
  const [only] = ofOthers;
  if (only && ofOthers.length === 1 && allows(only, access)) return only;

  // Phones type curly apostrophes, and terminals straight ones. A command that changes the playlist never guesses.
  const own = all.filter(({ owner }) => comparable(owner) === comparable(profile));
  const [similar, ambiguous] = [...own, ...shared].filter(({ name }) => isSpeltAlike(name, asked));
  if (access === 'read' && similar && !ambiguous) return similar;

  const hint = only
    ? ofOthers.map(({ owner }) => `to use ${owner}'s, add --profile '${owner}'`).join('; ')
    : `see: ${commandFor('playlist list')} (names with spaces need quotes)`;
  throw new PeerError('NOT_FOUND', printable(`${profile} has no playlist named '${asked}'; ${hint}`));
}

function fittingPlaylists(all: readonly PlaylistJson[], asked: string, profile: string): readonly PlaylistJson[] {
  const isMine = ({ owner }: PlaylistJson): boolean => comparable(owner) === comparable(profile);
  const hasId = ({ id }: PlaylistJson): boolean => ID_START.test(asked) && id.startsWith(asked.toLowerCase());
  return all.filter((playlist) => (isNamed(playlist, asked) && isMine(playlist)) || hasId(playlist));
}

const isNamed = ({ name }: PlaylistJson, asked: string): boolean => comparable(name) === comparable(folded(asked));

const lettersOf = (name: string): string => foldTyped(name).replaceAll(/[^\p{L}\p{N}]/gu, '');
const isSpeltAlike = inEitherSpelling((name, asked) => lettersOf(asked) !== '' && lettersOf(name) === lettersOf(asked));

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
