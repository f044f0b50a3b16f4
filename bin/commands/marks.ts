// Marks that a person gives to songs: stars, and ratings from 1 to 5.
import type { WrittenJson } from '../../lib/api/fields.ts';
import type { RatingJson } from '../../lib/api/ratings.ts';
import type { StarJson } from '../../lib/api/stars.ts';
import { PeerError } from '../../lib/errors.ts';
import { Client } from '../client.ts';
import { dataFolder } from '../options/data-folder.ts';
import { profileOf, type ProfileOptions } from '../options/profile.ts';
import { lookOf } from '../output/table.ts';
import { printable } from '../output/text.ts';
import { ratingTable, starTable, tellWritten, titleOf, titleOrId } from '../output/user-data.ts';
import { program } from '../program.ts';
import { chooseSongs, looksLikeSongId, songNamed } from '../resolve/songs.ts';

/** Marks by their address below /api. */
interface Marks {
  readonly stars: StarJson;
  readonly ratings: RatingJson;
}

const RATING = /^[0-5]$/;

export async function star(words: readonly string[], options: ProfileOptions): Promise<void> {
  const profile = profileOf(options);
  const client = await Client.any(dataFolder(options));
  const found = await chooseSongs(client, words, { all: false });
  const songs = found.map(({ id }) => id);
  const starred = await client.post<WrittenJson>('/api/stars', { profile, songs, starred: true });
  tellWritten(options, { ...starred, songs }, `starred ${found.map(titleOf).join(', ')}`);
}

/** Removes stars. Words are looked for among the starred songs. */
export async function unstar(words: readonly string[], options: ProfileOptions): Promise<void> {
  const profile = profileOf(options);
  const client = await Client.any(dataFolder(options));
  const gone = await findMarked(client, words, await readMarks(client, 'stars', profile));
  if (gone.length === 0) {
    throw new PeerError(
      'NOT_FOUND',
      printable(`no starred song of ${profile} matches '${words.join(' ')}'; see: ${program} stars`),
    );
  }
  const songs = gone.map(({ songId }) => songId);
  const unstarred = await client.post<WrittenJson>('/api/stars', { profile, songs, starred: false });
  tellWritten(options, { ...unstarred, songs }, `removed the star from ${titlesOf(gone)}`);
}

export async function stars(options: ProfileOptions): Promise<void> {
  const profile = profileOf(options);
  const all = await readMarks(await Client.any(dataFolder(options)), 'stars', profile);
  if (options.json) process.stdout.write(`${JSON.stringify(all)}\n`);
  else if (all.length === 0)
    process.stdout.write(`${profile} has no starred song yet; star one with: ${program} star WORDS\n`);
  else process.stdout.write(`${starTable(all, lookOf(process.stdout))}\n`);
}

/** Rates songs, or lists the rated ones.
 *  @param typed rating from 1 to 5, or 0 to take it back. Undefined lists all. */
export async function rate(
  typed: string | undefined,
  words: readonly string[],
  options: ProfileOptions,
): Promise<void> {
  const profile = profileOf(options);
  if (typed === undefined) return listRatings(await Client.any(dataFolder(options)), profile, options);
  if (!RATING.test(typed) || words.length === 0) {
    throw new PeerError(
      'BAD_USAGE',
      `give a rating from 1 to 5 and then the song, as in: ${program} rate 4 first bus home; 0 takes it back`,
    );
  }
  const rating = Number(typed) || null;
  const client = await Client.any(dataFolder(options));
  const found =
    rating === null
      ? await findMarked(client, words, await readMarks(client, 'ratings', profile))
      : (await chooseSongs(client, words, { all: false })).map((song) => ({ songId: song.id, song }));
  if (found.length === 0) {
    throw new PeerError(
      'NOT_FOUND',
      printable(`no rated song of ${profile} matches '${words.join(' ')}'; see: ${program} rate`),
    );
  }
  const songs = found.map(({ songId }) => songId);
  let acknowledged: WrittenJson['acknowledged'] = 'replicated';
  for (const song of songs) {
    const rated = await client.post<WrittenJson>('/api/ratings', { profile, song, rating });
    if (rated.acknowledged === 'local only') acknowledged = 'local only';
  }
  const line =
    rating === null ? `took back the rating of ${titlesOf(found)}` : `rated ${titlesOf(found)} ${rating} of 5`;
  tellWritten(options, { acknowledged, songs, rating }, line);
}

async function listRatings(client: Client, profile: string, { json }: ProfileOptions): Promise<void> {
  const all = await readMarks(client, 'ratings', profile);
  if (json) process.stdout.write(`${JSON.stringify(all)}\n`);
  else if (all.length === 0)
    process.stdout.write(`${profile} has no rated song yet; rate one with: ${program} rate 4 WORDS\n`);
  else process.stdout.write(`${ratingTable(all, lookOf(process.stdout))}\n`);
}

const titlesOf = (marks: readonly Pick<StarJson, 'song' | 'songId'>[]): string =>
  marks.map(({ song, songId }) => titleOrId(song, songId)).join(', ');

/** Finds the marks of the songs that somebody names. Ids are compared first, because a song that no machine has any more
 *  has no title. */
async function findMarked<Mark extends Marks[keyof Marks]>(
  client: Client,
  words: readonly string[],
  marks: readonly Mark[],
): Promise<readonly Mark[]> {
  if (words.every(looksLikeSongId)) {
    const byId = words.map((word) => marks.filter(({ songId }) => songId.startsWith(word)));
    if (byId.every((found) => found.length === 1)) return byId.flat();
  }
  const song = await songNamed(client, words.join(' '), new Set(marks.map(({ songId }) => songId)));
  return marks.filter(({ songId }) => songId === song?.id);
}

/** Reads all marks of a person, page by page. */
async function readMarks<Kind extends keyof Marks>(
  client: Client,
  kind: Kind,
  profile: string,
): Promise<readonly Marks[Kind][]> {
  const marks: Marks[Kind][] = [];
  for (;;) {
    const query = `profile=${encodeURIComponent(profile)}&offset=${marks.length}`;
    const page = await client.get<{ readonly total: number } & Readonly<Record<Kind, readonly Marks[Kind][]>>>(
      `/api/${kind}?${query}`,
    );
    marks.push(...page[kind]);
    if (page[kind].length === 0 || marks.length >= page.total) return marks;
  }
}
