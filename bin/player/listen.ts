// Plays songs for a person in the terminal, in order or shuffled. It skips their hidden songs, and records their plays.
import type { SongJson } from '../../lib/api/songs.ts';
import { PeerError } from '../../lib/errors.ts';
import { allowedVersions } from '../../lib/playback/allowed-versions.ts';
import { songsToShuffle } from '../../lib/playback/hidden-in-shuffle.ts';
import { shuffledSongs } from '../../lib/playback/shuffle-list.ts';
import type { Client } from '../client.ts';
import { commandFor } from '../output/advice.ts';
import { plural, printable, quoted } from '../output/text.ts';
import { titleOf } from '../output/user-data.ts';
import { playSongs, type PlaySongsOptions } from './play-songs.ts';
import { PlayRecorder } from './record-plays.ts';
import { shuffledLibrary } from './shuffled-library.ts';

export interface ListenOptions {
  readonly profile: string;
  readonly shuffle: boolean;
  /** The web app's page that the songs are from, such as an album's. */
  readonly source?: { readonly href: string } | undefined;
  /** Name of the player. */
  readonly player?: string | undefined;
  /** The ID of the file to play, for a single song that has several files. */
  readonly file?: string | undefined;
}

export async function listen(client: Client, songs: readonly SongJson[], options: ListenOptions): Promise<void> {
  const { profile, player } = options;
  const heard = await heardSongs(client, songs, options);
  const wanted = options.shuffle ? shuffledSongs(heard) : heard;
  // If a clean version has replaced an explicit song, the chosen file is ignored, because it is the explicit one.
  const file = wanted[0]?.id === songs[0]?.id ? options.file : undefined;
  await playAndRecord(client, wanted, { profile, player, file });
}

export const listenToLibrary = (client: Client, options: Pick<ListenOptions, 'player' | 'profile'>): Promise<void> =>
  playAndRecord(client, shuffledLibrary(client, options.profile), options);

async function playAndRecord(
  client: Client,
  songs: Iterable<SongJson> | AsyncIterable<SongJson>,
  options: Omit<PlaySongsOptions, 'recorder'>,
): Promise<void> {
  const recorder = new PlayRecorder(client, options.profile);
  try {
    await playSongs(client, songs, { ...options, recorder });
  } finally {
    await recorder.end();
  }
}

/** Removes the songs that a person has hidden, and replaces or removes explicit ones if those are off for them. With
 *  `shuffle`, it may also remove music that they keep out of shuffle. The caller does the shuffling.
 *  @throws PeerError NOT_FOUND when nothing is left to play */
export async function heardSongs(
  client: Client,
  songs: readonly SongJson[],
  { profile, shuffle, source }: Pick<ListenOptions, 'profile' | 'shuffle' | 'source'>,
): Promise<readonly SongJson[]> {
  const { songs: ids, notShuffled, explicitOff } = await client.api('GET /api/hidden', { query: { profile } });
  const hidden = new Set(ids);
  const leftOut = new Set(shuffle ? notShuffled : []);
  const playable = songs.filter(({ id }) => !hidden.has(id));
  const wanted = songsToShuffle(playable, ({ id }) => leftOut.has(id), source?.href);
  const left = songs.length - wanted.length;

  const [only] = songs;
  if (!only) throw new PeerError('NOT_FOUND', 'no songs to play');
  if (wanted.length === 0) {
    const what = songs.length === 1 ? titleOf(only) : 'all of these songs';
    throw new PeerError(
      'NOT_FOUND',
      printable(
        `${profile} has hidden ${what}, or the artist; see: ${commandFor(`hide --profile ${quoted(profile)}`)}`,
      ),
    );
  }

  if (left > 0) process.stderr.write(printable(`Skipping ${plural(left, 'song')} hidden by ${profile}`).concat('\n'));
  return explicitOff ? withoutExplicit(client, wanted, profile) : wanted;
}

/** @throws PeerError NOT_FOUND when nothing is left to play */
async function withoutExplicit(client: Client, songs: readonly SongJson[], profile: string): Promise<SongJson[]> {
  const versions = await allowedVersions(songs, (ids) =>
    client.api('POST /api/explicit/check', { body: { profile, songs: ids } }),
  );
  const allowed = versions.filter((song) => song !== null);
  if (allowed.length === 0)
    throw new PeerError(
      'NOT_FOUND',
      printable(
        `explicit songs are turned off for ${profile}, and there is no clean version; see: ${commandFor('explicit --help')}`,
      ),
    );

  if (allowed.length < songs.length)
    process.stderr.write(`Skipping ${plural(songs.length - allowed.length, 'explicit song')}\n`);
  return allowed;
}
