// Fields, schemas and paging that the routes for user data share.
import type { XStatic } from 'typebox/schema';
import { PeerError } from '../../../lib/errors.ts';
import type { SongId } from '../../../lib/ids.ts';
import { HTTP_PAGE_SONGS_MAX, HTTP_SONGS_MAX, PROFILE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Thing } from '../../user-data/marks.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { ApiPeer } from '../api-peer.ts';
import type { Checked } from './index.ts';
import { type SongJson, SongSchema } from '../schemas.ts';

/** The parts of the peer that these routes use. */
export type PeoplePeer = Pick<ApiPeer, 'people' | 'song' | 'songs' | 'library' | 'playlistFiles' | 'smartSongs' | 'smartPreview'>;

export const text = { type: 'string' } as const;
export const count = { type: 'integer', minimum: 0 } as const;
export const time = { ...count, description: 'Milliseconds since 1970, by a wall clock. For display only.' } as const;
export const id = { type: 'string', pattern: '^[0-9a-f]{32}$' } as const;
export const song = { anyOf: [SongSchema, { type: 'null' }], description: 'The song; null if no known machine has it' } as const;
export const songs = { type: 'array', items: id, maxItems: HTTP_SONGS_MAX } as const;
export const albumIds = { type: 'array', items: { type: 'string', pattern: '^al-[0-9a-f]{32}$' }, maxItems: HTTP_SONGS_MAX } as const;
export const artistIds = { type: 'array', items: { type: 'string', pattern: '^ar-[0-9a-f]{32}$' }, maxItems: HTTP_SONGS_MAX } as const;
export const acknowledged = { enum: ['replicated', 'local only'], description: 'Safety of the change: replicated (another living peer has it on its disk too) or local only (no peer confirmed that in time)' } as const;
/** The limit leaves room for names that get shorter when they are tidied. */
export const profile = { type: 'string', minLength: 1, maxLength: 4 * PROFILE_CHARACTERS_MAX, description: 'Name of the profile. Upper and lower case make no difference.' } as const;

export const WrittenSchema = { type: 'object', required: ['acknowledged'], properties: { acknowledged } } as const;
export type WrittenJson = XStatic<typeof WrittenSchema>;

export const written = async (write: Promise<Acknowledgement>): Promise<WrittenJson> => ({ acknowledged: await write });

// --- songs, albums and artists that somebody marks

/** Things of one kind in a request. */
export const thingsOf = <What extends Thing['what']>(what: What, ids: unknown): readonly { readonly what: What; readonly id: string }[] =>
  ((ids ?? []) as readonly string[]).map((thing) => ({ what, id: thing }));

/** Adds the names that marks of albums and artists keep. A song gets none, because its title comes from the library.
 *  @throws PeerError NOT_FOUND for albums and artists of which nobody has songs */
export const withNames = <T extends Thing>(peer: PeoplePeer, things: readonly T[]): Promise<readonly T[]> =>
  Promise.all(
    things.map(async (thing) => {
      if (thing.what === 'song') return thing;
      const { library } = peer;
      const found =
        thing.what === 'album' ? (await library.album(thing.id))?.album : (await library.artist(thing.id))?.artist;
      if (found) return { ...thing, id: found.id, name: found.name };
      throw new PeerError('NOT_FOUND', `no machine here has songs of an ${thing.what} ${thing.id}`);
    }),
  );

// --- lists, page by page

const page = { limit: { type: 'integer', minimum: 1, maximum: HTTP_PAGE_SONGS_MAX }, offset: count } as const;
export const PageQuerySchema = { type: 'object', additionalProperties: false, properties: page } as const;
export const ProfilePageQuerySchema = { type: 'object', additionalProperties: false, required: ['profile'], properties: { profile, ...page } } as const;

export function pageOf<T>(all: readonly T[], { limit = HTTP_PAGE_SONGS_MAX, offset = 0 }: Checked['query']): readonly T[] {
  return all.slice(offset as number, (offset as number) + (limit as number));
}

/** Adds to each entry its song, as the library shows it. */
export async function withSongs<T extends { readonly songId: SongId }>(peer: PeoplePeer, entries: readonly T[]): Promise<(T & { readonly song: SongJson | null })[]> {
  const songs = await peer.songs(entries.map(({ songId }) => songId));
  return entries.map((entry, i) => ({ ...entry, song: songs[i] ?? null }));
}
