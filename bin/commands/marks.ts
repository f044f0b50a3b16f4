// Marks that a person gives to songs: stars, and ratings from 1 to 5.
import type { WrittenJson } from '../../lib/api/fields.ts';
import type { RatingJson } from '../../lib/api/ratings.ts';
import type { StarJson } from '../../lib/api/stars.ts';
import { PeerError } from '../../lib/errors.ts';
import { Client } from '../client.ts';
import { dataFolder } from '../options/data-folder.ts';
import type { ProfileOptions } from '../options/profile.ts';
import { commandFor, runHere } from '../output/advice.ts';
import { lookOf } from '../output/table.ts';
import { printable } from '../output/text.ts';
import { ratingTable, starTable, tellWritten, titleOf, titleOrId } from '../output/user-data.ts';
import { profileOf } from '../resolve/person.ts';
import { chooseSongs, looksLikeSongId, songById, songNamed } from '../resolve/songs.ts';

const RATING = /^[0-5]$/;
/** Ratings by the digit that was typed. 0 removes the rating. */
const RATINGS = [null, 1, 2, 3, 4, 5] as const;

export async function star(words: readonly string[], options: ProfileOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  const found = await chooseSongs(client, words, { all: false });
  const songs = found.map(({ id }) => id);

  const starred = await client.api('POST /api/stars', { body: { profile, songs, starred: true } });
  tellWritten(options, { ...starred, songs }, `Liked ${found.map(titleOf).join(', ')}`);
}

/** Removes stars. The search terms are matched against the starred songs. */
export async function unstar(words: readonly string[], options: ProfileOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  const gone = await findMarked(client, words, await readStars(client, profile));
  if (gone.length === 0) {
    throw new PeerError(
      'NOT_FOUND',
      printable(`${profile} has no liked song matching '${words.join(' ')}'; see: ${commandFor('likes')}`),
    );
  }

  const songs = gone.map(({ songId }) => songId);
  const unstarred = await client.api('POST /api/stars', { body: { profile, songs, starred: false } });
  tellWritten(options, { ...unstarred, songs }, `Unliked ${titlesOf(gone)}`);
}

export async function stars(options: ProfileOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  const all = await readStars(client, profile);
  if (options.json) process.stdout.write(`${JSON.stringify(all)}\n`);
  else if (all.length === 0)
    process.stdout.write(`${profile} has no liked songs yet. To like one, ${runHere('like SONG')}\n`);
  else process.stdout.write(`${starTable(all, lookOf(process.stdout))}\n`);
}

/** Rates songs, or lists the rated ones.
 *  @param typed rating from 1 to 5, or 0 to take it back. Undefined lists all. */
export async function rate(
  typed: string | undefined,
  words: readonly string[],
  options: ProfileOptions,
): Promise<void> {
  if (typed === undefined) return listRatings(await Client.any(dataFolder(options)), options);
  if (!RATING.test(typed) || words.length === 0) {
    throw new PeerError(
      'BAD_USAGE',
      `specify a rating from 1 to 5 (or 0 to remove it) and a song, for example: ${commandFor('rate 4 please hold')}`,
    );
  }

  const rating = RATINGS[Number(typed)] ?? null;
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  const found =
    rating === null
      ? await findMarked(client, words, await readRatings(client, profile))
      : (await chooseSongs(client, words, { all: false })).map((song) => ({ songId: song.id, song }));
  if (found.length === 0) {
    throw new PeerError(
      'NOT_FOUND',
      printable(`${profile} has no rated song matching '${words.join(' ')}'; see: ${commandFor('rate')}`),
    );
  }

  const songs = found.map(({ songId }) => songId);
  let acknowledged: WrittenJson['acknowledged'] = 'replicated';
  for (const song of songs) {
    const rated = await client.api('POST /api/ratings', { body: { profile, song, rating } });
    if (rated.acknowledged === 'local only') acknowledged = 'local only';
  }

  const line =
    rating === null ? `Removed the rating from ${titlesOf(found)}` : `Rated ${titlesOf(found)} ${rating} out of 5`;
  tellWritten(options, { acknowledged, songs, rating }, line);
}

async function listRatings(client: Client, options: ProfileOptions): Promise<void> {
  const profile = await profileOf(client, options);
  const all = await readRatings(client, profile);
  if (options.json) process.stdout.write(`${JSON.stringify(all)}\n`);
  else if (all.length === 0)
    process.stdout.write(`${profile} hasn't rated any songs yet. To rate one, ${runHere('rate 4 SONG')}\n`);
  else process.stdout.write(`${ratingTable(all, lookOf(process.stdout))}\n`);
}

const titlesOf = (marks: readonly Pick<StarJson, 'song' | 'songId' | 'missing'>[]): string =>
  marks.map(({ song, songId, missing }) => titleOrId(song ?? missing, songId)).join(', ');

/** Picks the stars or ratings of the songs that `words` name. IDs are compared first, because a song that no computer
 *  has any more has no title to search for. */
async function findMarked<Mark extends StarJson | RatingJson>(
  client: Client,
  words: readonly string[],
  marks: readonly Mark[],
): Promise<readonly Mark[]> {
  if (words.every(looksLikeSongId)) {
    const byId = await Promise.all(
      words.map(async (word) => {
        const listed = marks.filter(({ songId }) => songId.startsWith(word));
        if (listed.length > 0) return listed;
        const song = await songById(client, word);
        return marks.filter(({ songId }) => songId === song?.recordingId);
      }),
    );
    if (byId.every((found) => found.length === 1)) return byId.flat();
  }

  const song = await songNamed(client, words.join(' '), new Set(marks.map(({ songId }) => songId)));
  return marks.filter(({ songId }) => songId === (song?.recordingId ?? song?.id));
}

/** Reads all stars of a profile, page by page. */
async function readStars(client: Client, profile: string): Promise<readonly StarJson[]> {
  const all: StarJson[] = [];
  for (;;) {
    const page = await client.api('GET /api/stars', { query: { profile, offset: all.length } });
    all.push(...page.stars);
    if (page.stars.length === 0 || all.length >= page.total) return all;
  }
}

/** Reads all ratings of a profile, page by page. */
async function readRatings(client: Client, profile: string): Promise<readonly RatingJson[]> {
  const all: RatingJson[] = [];
  for (;;) {
    const page = await client.api('GET /api/ratings', { query: { profile, offset: all.length } });
    all.push(...page.ratings);
    if (page.ratings.length === 0 || all.length >= page.total) return all;
  }
}
