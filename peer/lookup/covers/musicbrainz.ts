// Requests to MusicBrainz, and the checks of its replies.
import { PeerError } from '../../../lib/errors.ts';
import { MUSICBRAINZ_BYTES_MAX } from '../../../lib/limits.ts';
import { fieldsOf } from '../../../storage/cache/file-name.ts';
import type { LookupClient } from '../client.ts';
import type { Track } from './album-query.ts';

export interface Asking {
  readonly client: Pick<LookupClient, 'get'>;
  readonly signal: AbortSignal;
}

export interface Release {
  readonly id: string;
  /** Shared by the editions of one album. */
  readonly group: string;
  readonly title: string;
  readonly credit: string;
  /** Each credited artist, both as printed and by their own name. */
  readonly artists: readonly string[];
  readonly tracks: number;
  readonly isOfficial: boolean;
  /** The first disc's format, such as "CD" or "Cassette". */
  readonly format: string;
}

type Fields = ReturnType<typeof fieldsOf>;

const MBID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
const itemsOf = (value: unknown): Fields[] => (Array.isArray(value) ? value.map(fieldsOf) : []);
const groupIn = (release: Fields): string => textOf(fieldsOf(release['release-group'])['id']);
const quoted = (name: string): string => `"${name.replace(/["\\]/g, '\\$&')}"`;

/** An error page may come with status 200, and must not pass for an empty list. */
function readReply<T>(body: Buffer | null, read: (reply: Fields) => T): T {
  try {
    return read(fieldsOf(JSON.parse(String(body))));
  } catch (cause) {
    throw new PeerError('BAD_MESSAGE', 'MusicBrainz sent an unreadable reply', { cause });
  }
}

const listIn = (body: Buffer | null, field: string): Fields[] =>
  readReply(body, (reply) => (reply[field] as unknown[]).map(fieldsOf));

const get = ({ client, signal }: Asking, path: string): Promise<Buffer | null> =>
  client.get('musicBrainz', `${path}&fmt=json`, { bytesMax: MUSICBRAINZ_BYTES_MAX, signal });

/** The results include every release whose names merely contain these. */
export async function searchReleases(asking: Asking, album: Record<'artist' | 'name', string>): Promise<Release[]> {
  const byArtist = `artist:${quoted(album.artist)} OR artistname:${quoted(album.artist)}`;
  const query = `release:${quoted(album.name)} AND (${byArtist})`;
  const body = await get(asking, `/ws/2/release?${new URLSearchParams({ query, limit: '100' }).toString()}`);
  const releases = listIn(body, 'releases').map((release) => {
    const credits = itemsOf(release['artist-credit']);
    const ownNames = credits.map(({ artist }) => textOf(fieldsOf(artist)['name']));
    // A credit may leave out a name that is the artist's own.
    const names = credits.map(({ name }, i) => textOf(name ?? ownNames[i]));
    return {
      id: textOf(release['id']),
      group: groupIn(release),
      title: textOf(release['title']),
      credit: credits.map(({ joinphrase }, i) => names[i] + textOf(joinphrase)).join(''),
      artists: [...names, ...ownNames],
      tracks: Number(release['track-count']),
      isOfficial: release['status'] === 'Official',
      format: textOf(itemsOf(release['media'])[0]?.['format']),
    };
  });
  return releases.filter(({ id, group }) => MBID.test(id) && MBID.test(group));
}

export async function groupOf(asking: Asking, releaseId: string): Promise<string | undefined> {
  const body = await get(asking, `/ws/2/release/${releaseId}?inc=release-groups`);
  return body ? MBID.exec(readReply(body, groupIn))?.[0] : undefined;
}

/** @returns null if the release has been deleted, which the search learns late */
export async function tracksOf(asking: Asking, { id }: Release): Promise<Track[] | null> {
  const body = await get(asking, `/ws/2/release/${id}?inc=recordings`);
  const tracks = body && listIn(body, 'media').flatMap((disc) => itemsOf(disc['tracks']));
  return tracks && tracks.map(({ title, length }) => ({ title: textOf(title), durationMs: Number(length) || 0 }));
}
