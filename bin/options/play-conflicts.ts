// The options of `play` that can't be used together.
import { PeerError } from '../../lib/errors.ts';

const CONFLICTS: Readonly<Record<string, readonly string[]>> = {
  playlist: ['album', 'artist', 'liked', 'output', 'file'],
  liked: ['album', 'artist', 'output', 'file'],
  next: ['queue', 'last', 'output', 'file', 'player'],
  queue: ['last', 'output', 'file', 'player'],
  last: ['output', 'file', 'player'],
  on: ['output', 'file', 'player'],
};

/** The options that say what to play. */
const SELECTIONS = ['album', 'artist', 'playlist', 'liked'];
/** The options that make no sense for the whole library, or for moving playback. */
const NEED_SONGS = ['next', 'queue', 'last', 'output', 'file'];

/** @returns whether the words or an option name any songs
 *  @throws PeerError BAD_USAGE */
export function checkPlayOptions(words: readonly string[], options: object): boolean {
  const given = new Set(Object.entries(options).flatMap(([name, value]) => (value === undefined ? [] : name)));
  const isGiven = (name: string): boolean => given.has(name);

  for (const [name, others] of Object.entries(CONFLICTS)) {
    const other = isGiven(name) && others.find(isGiven);
    if (other) throw new PeerError('BAD_USAGE', `--${name} can't be combined with --${other}`);
  }

  const list = ['playlist', 'liked'].find(isGiven);
  if (list && words.length > 0)
    throw new PeerError('BAD_USAGE', `--${list} can't be combined with search terms or IDs`);

  const namesSongs = words.length > 0 || SELECTIONS.some(isGiven);
  const needy = !namesSongs && NEED_SONGS.find(isGiven);
  if (needy) throw new PeerError('BAD_USAGE', `name a song to use with --${needy}`);
  return namesSongs;
}
