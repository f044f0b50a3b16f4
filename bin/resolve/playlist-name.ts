// Splits a playlist's name from the words after it, so that `playlist add Road trip first bus` needs no quotes.
import { PeerError } from '../../lib/errors.ts';
import { commandFor } from '../output/advice.ts';
import { printable, quoted } from '../output/text.ts';

export interface PlaylistArguments {
  /** Name of the playlist, or the start of its id. */
  readonly name: string;
  readonly words: readonly string[];
}

export interface SplitOptions {
  /** Whether the user has a playlist with this name or id. */
  readonly isPlaylist: (name: string) => boolean;
  /** Whether the command is run interactively. */
  readonly isTerminal: boolean;
}

/**
 * Finds the leading words that name a playlist and leave a song to add. If several names match, an interactive user is
 * told what to type. A script gets the playlist named by the first word, because releases before 0.3 only used that.
 * @returns undefined if no leading words name a playlist
 * @throws PeerError BAD_USAGE
 */
export function splitPlaylistName(
  typed: readonly string[],
  { isPlaylist, isTerminal }: SplitOptions,
): PlaylistArguments | undefined {
  const parted = typed.map((_, i) => ({ name: typed.slice(0, i + 1).join(' '), words: typed.slice(i + 1) }));
  const named = parted.filter(({ name }) => isPlaylist(name));
  const [first, ...others] = named.filter(({ words }) => words.length > 0);
  if (!first) {
    const [whole] = named;
    if (whole)
      throw new PeerError('BAD_USAGE', `specify a song, for example: ${lineFor({ ...whole, words: ['SONG'] })}`);
    return undefined;
  }
  if (others.length === 0 || (!isTerminal && first === parted[0])) return first;
  const lines = [first, ...others].map(lineFor);
  throw new PeerError('BAD_USAGE', `this matches ${lines.length} playlists; run one of: ${lines.join(', or ')}`);
}

const lineFor = ({ name, words }: PlaylistArguments): string =>
  printable(commandFor(`playlist add ${quoted(name)} ${quoted(words.join(' '))}`));
