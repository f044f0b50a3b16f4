// Plays songs, or writes one to a file.
import type { IncomingMessage } from 'node:http';
import { pipeline } from 'node:stream/promises';
import type { SongJson } from '../../../lib/api/songs.ts';
import { PeerError } from '../../../lib/errors.ts';
import { Client } from '../../client.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { checkPlayOptions } from '../../options/play-conflicts.ts';
import { writeOutput } from '../../output/file.ts';
import { titleOf } from '../../output/user-data.ts';
import { type AddedPlace, addToQueue } from '../../player/add-to-queue.ts';
import { listen, listenToLibrary } from '../../player/listen.ts';
import { type DeviceOptions, playOn, shuffleLibraryOn, takeTo } from '../../player/play-on.ts';
import { selectLiked } from '../../resolve/liked.ts';
import { profileOf, viewerOf } from '../../resolve/person.ts';
import { selectSongs } from '../../resolve/selection.ts';
import { play as playPlaylist } from '../playlist.ts';

export interface PlayOptions extends DataOptions, DeviceOptions {
  readonly profile?: string;
  readonly output?: string;
  readonly file?: string;
  readonly player?: string;
  readonly shuffle?: boolean;
  readonly next?: boolean;
  readonly queue?: boolean;
  readonly last?: boolean;
  readonly liked?: boolean;
  readonly album?: readonly string[];
  readonly artist?: readonly string[];
  readonly playlist?: readonly string[];
}

export async function play(words: readonly string[], options: PlayOptions): Promise<void> {
  if (!checkPlayOptions(words, options)) return playWithoutSongs(options);

  const place = (['next', 'queue', 'last'] as const).find((name) => options[name]);
  return options.playlist ? playPlaylist(options.playlist, { ...options, place }) : playSongs(words, options, place);
}

/** Shuffles the library, or else moves the person's playback to a device. */
async function playWithoutSongs({ on, yes, shuffle, player, ...options }: PlayOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  if (!on) return listenToLibrary(client, { profile, player });
  return (shuffle ? shuffleLibraryOn : takeTo)(client, { on: on.join(' '), profile, yes });
}

async function playSongs(
  words: readonly string[],
  { output, shuffle = false, album, artist, liked, on, yes, ...options }: PlayOptions,
  place: AddedPlace | undefined,
): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const profile = await (output === undefined || liked ? profileOf : viewerOf)(client, options);
  const device = on?.join(' ');
  const names = { album: album?.join(' '), artist: artist?.join(' ') };
  const { songs, source } = liked
    ? await selectLiked(client, profile)
    : await selectSongs(client, { words, ...names, all: shuffle && output === undefined }, 'read');
  const [first, another] = songs;
  if (!first) throw new PeerError('NOT_FOUND', 'no songs to play');
  if (another && (output ?? options.file) !== undefined) {
    const what = output === undefined ? '--file' : '--output';
    throw new PeerError('BAD_USAGE', `${what} works with only one song, but ${songs.length} were selected`);
  }
  if (place) return addToQueue(client, songs, { place, on: device, profile, shuffle, source });
  if (device !== undefined) return playOn(client, songs, { on: device, profile, yes, shuffle, source });
  if (output !== undefined) return write(client, first, output, options.file);
  return listen(client, songs, { profile, shuffle, source, player: options.player, file: options.file });
}

/** Writes the original file.
 *  @throws PeerError SONG_UNAVAILABLE in the words of a song that is played */
async function write(client: Client, song: SongJson, output: string, file: string | undefined): Promise<void> {
  const open = (): Promise<IncomingMessage> =>
    client.download('GET /api/songs/:id/audio', {
      params: { id: song.id },
      query: { original: true, file: file || undefined },
    });
  try {
    if (output === '-') await pipeline(await open(), process.stdout);
    else await writeOutput(output, { open, suggest: async () => fileNameOf(await open()) });
  } catch (cause) {
    if (cause instanceof PeerError && cause.code !== 'SONG_UNAVAILABLE') throw cause;
    const why =
      cause instanceof PeerError
        ? cause.message
        : 'the transfer was interrupted; check the computer and the disk that have it';
    throw new PeerError('SONG_UNAVAILABLE', `${titleOf(song)}: ${why}`, { cause });
  }
}

/** Name of the file, as its peer calls it. */
function fileNameOf(answer: IncomingMessage): string {
  answer.destroy();
  const [, name] = /filename\*=UTF-8''([^;]+)/.exec(answer.headers['content-disposition'] ?? '') ?? [];
  return decodeURIComponent(name ?? 'song');
}
