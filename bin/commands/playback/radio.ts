// Plays an endless mix based on a song, album, artist, genre or playlist. Skipped songs influence what comes next. With
// --limit or --json it lists the songs instead, and with --to it lists songs that lead gradually to another one.
import type { SuggestionJson } from '../../../lib/api/recommendations.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { PeerError } from '../../../lib/errors.ts';
import { Client } from '../../client.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { wholeNumber } from '../../options/whole-number.ts';
import { suggestionTable } from '../../output/recommendations.ts';
import { lookOf } from '../../output/table.ts';
import { type DeviceOptions, playRadioOn } from '../../player/play-on.ts';
import { playSongs } from '../../player/play-songs.ts';
import type { Named } from '../../player/queue-source.ts';
import { PlayRecorder } from '../../player/record-plays.ts';
import { findOne, isIdOf } from '../../resolve/albums.ts';
import { profileOf, viewerOf } from '../../resolve/person.ts';
import { findPlaylist } from '../../resolve/playlist.ts';
import { chooseSongs } from '../../resolve/songs.ts';

export interface RadioOptions extends DataOptions, DeviceOptions {
  readonly profile?: string;
  readonly player?: string;
  readonly album?: readonly string[];
  readonly artist?: readonly string[];
  readonly genre?: readonly string[];
  readonly playlist?: readonly string[];
  readonly to?: readonly string[];
  readonly limit?: string;
  readonly json?: boolean;
}

/** The number of songs that are listed without --limit. */
const LISTED = 20;
/** The number of songs in one request. It is small, so that a skip soon affects the mix. */
const AHEAD = 3;
/** A request reports up to this many of the latest played songs, and as many skipped ones. */
const HEARD_MAX = 400;

export async function radio(words: readonly string[], options: RadioOptions): Promise<void> {
  const { limit, json, to, on, yes, player } = options;
  const isListing = limit !== undefined || json || to !== undefined;
  if (on && (isListing || player !== undefined))
    throw new PeerError('BAD_USAGE', "--on can't be combined with --limit, --json, --to or --player");
  const count = limit === undefined ? LISTED : wholeNumber('--limit', limit, 1);

  const client = await Client.any(dataFolder(options));
  const profile = await (isListing ? viewerOf : profileOf)(client, options);
  const seed = await beginning(client, words, { ...options, profile });
  const from = seed.id;

  if (!isListing) {
    return on
      ? playRadioOn(client, seed, { on: on.join(' '), profile, yes })
      : playRadio(client, { from, profile, player });
  }

  const suggestions =
    to === undefined
      ? await client.api('POST /api/radio', { body: { from: [from], profile, limit: count } })
      : await pathTo(client, { from, to: to.join(' '), count, profile });
  process.stdout.write(
    json ? `${JSON.stringify(suggestions)}\n` : `${suggestionTable(suggestions, lookOf(process.stdout))}\n`,
  );
}

/** The song, album, artist, genre or playlist that the radio is based on. */
async function beginning(
  client: Client,
  words: readonly string[],
  { album, artist, genre, playlist, profile }: RadioOptions & { readonly profile: string },
): Promise<Named> {
  const named = { albums: album, artists: artist, genres: genre } as const;
  const kinds = (Object.keys(named) as (keyof typeof named)[]).filter((kind) => named[kind] !== undefined);
  if (kinds.length + Number(playlist !== undefined) + Number(words.length > 0) !== 1)
    throw new PeerError('BAD_USAGE', 'specify either a song or one of --album, --artist, --genre or --playlist');

  if (playlist !== undefined) {
    const { id, name } = await findPlaylist(client, playlist.join(' '), profile);
    return { id: `pl-${id}`, name };
  }

  const [kind] = kinds;
  if (kind !== undefined) return findOne(client, kind, (named[kind] ?? []).join(' '), 'read');

  const text = words.join(' ');
  const kindOfId = (['albums', 'artists', 'genres'] as const).find((one) => isIdOf(one, text));
  return kindOfId ? findOne(client, kindOfId, text, 'read') : oneSong(client, words);
}

async function oneSong(client: Client, words: readonly string[]): Promise<Named> {
  const [song] = await chooseSongs(client, words, { all: false });
  const { id, title } = song as SongJson;
  return { id, name: title || 'Unknown title' };
}

async function pathTo(
  client: Client,
  {
    from,
    to,
    count,
    profile,
  }: { readonly from: string; readonly to: string; readonly count: number; readonly profile: string },
): Promise<readonly SuggestionJson[]> {
  // Song IDs are plain hex. The other kinds have a prefix, such as `al-` or `pl-`.
  if (from.includes('-'))
    throw new PeerError('BAD_USAGE', '--to needs a song to start from, not an album, artist, genre or playlist');
  return client.api('GET /api/songs/:id/path', {
    params: { id: from },
    query: { to: (await oneSong(client, [to])).id, limit: count, profile },
  });
}

async function playRadio(
  client: Client,
  { from, profile, player }: { readonly from: string; readonly profile: string; readonly player: string | undefined },
): Promise<void> {
  const heard: string[] = [];
  const skipped: string[] = [];
  const recorder = new PlayRecorder(client, profile);

  async function* songs(): AsyncGenerator<SongJson> {
    for (;;) {
      const next = await client.api('POST /api/radio', {
        body: {
          from: [from],
          profile,
          limit: AHEAD,
          heard: heard.slice(-HEARD_MAX),
          skipped: skipped.slice(-HEARD_MAX),
        },
      });
      if (next.length === 0) throw new PeerError('SONG_UNAVAILABLE', 'no similar songs are available right now');
      for (const { song } of next) {
        heard.push(song.id);
        yield song;
      }
    }
  }

  try {
    await playSongs(client, songs(), {
      profile,
      player,
      recorder: {
        tell: (song, state) => recorder.tell(song, state),
        record: (kind, song, listened) => {
          if (kind === 'skips') skipped.push(song);
          recorder.record(kind, song, listened);
        },
      },
    });
  } finally {
    await recorder.end();
  }
}
