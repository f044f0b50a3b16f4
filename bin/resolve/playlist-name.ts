// Parts a playlist's name from the words behind it, so that `playlist add Road trip first bus` needs no quotes.
import { PeerError } from '../../lib/errors.ts';
import { program } from '../program.ts';
import { printable, quoted } from '../output/text.ts';

export interface PlaylistArguments {
  /** Name of the playlist, or the start of its id. */
  readonly name: string;
  readonly words: readonly string[];
}

export interface SplitOptions {
  /** Tells whether the listener has a playlist of this name or id. */
  readonly isPlaylist: (name: string) => boolean;
  /** Whether a person reads the answer. */
  readonly isTerminal: boolean;
}

/** Takes the first words that are a playlist together and leave a song to add. If several names would do, a person is
 *  told what to type. A script gets the playlist of its first word, because releases before 0.3 took only that one.
 *  @returns undefined if no first words are a playlist
 *  @throws PeerError BAD_USAGE */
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
  printable(`${program} playlist add ${quoted(name)} ${quoted(words.join(' '))}`);
