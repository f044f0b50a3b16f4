// Playlists and smart playlists.
import type { ItemId, PlaylistId } from '../ids.ts';
import {
  HTTP_BODY_BYTES_MAX,
  HTTP_PICTURE_BYTES_MAX,
  HTTP_SONGS_MAX,
  PLAYLIST_COMMENT_CHARACTERS_MAX,
  PLAYLIST_ITEMS_MAX,
  PLAYLIST_NAME_CHARACTERS_MAX,
  QUERY_CHARACTERS_MAX,
} from '../limits.ts';
import { FILE_PROBLEMS } from '../user-data/file-problems.ts';
import {
  acknowledged,
  count,
  id,
  idOf,
  networkTag,
  paging,
  profile,
  songId,
  songIds,
  text,
  time,
  WrittenSchema,
} from './fields.ts';
import type { Routes } from './route.ts';
import {
  anyObject,
  array,
  choice,
  extend,
  extensible,
  flag,
  type Infer,
  input,
  integer,
  nullable,
  object,
  oneOf,
  orNull,
  string,
} from './schema.ts';
import { missing, song } from './songs.ts';

const itemId = string<ItemId>({ pattern: '^[0-9a-f]{16}$' });

/** The limit leaves room for names that get shorter when they are tidied. */
const name = string({ minLength: 1, maxLength: 4 * PLAYLIST_NAME_CHARACTERS_MAX });
const index = integer({ minimum: 0, maximum: PLAYLIST_ITEMS_MAX });

const importedNames = {
  ...object({ artist: text, title: text, album: text, durationMs: count }),
  description: 'Names from the imported playlist file, for a song that was not in the library at the time',
};

const rules = {
  ...anyObject,
  description:
    'Rules that select the songs of a smart playlist: an object with a list of conditions or nested groups under `all` or `any`, such as {"all": [{"field": "genre", "op": "is", "value": "Jazz"}]}',
};

export const VISIBILITIES = ['private', 'visible', 'collaborative'] as const;
export type Visibility = (typeof VISIBILITIES)[number];

const VISIBILITY_DESCRIPTION =
  'private: only its owner can see it. visible: everyone can see it, and only its owner can edit it. collaborative: every member can edit it. Without accounts, all playlists are collaborative.';
const visibility = { ...choice(VISIBILITIES), description: VISIBILITY_DESCRIPTION };
const comment = string({ maxLength: PLAYLIST_COMMENT_CHARACTERS_MAX, description: 'Description of the playlist' });

export const PLAYLIST_SORTS = ['title', 'artist', 'album', 'added', 'duration'] as const;
export type PlaylistSort = (typeof PLAYLIST_SORTS)[number];

const sortAndFilter = {
  sort: { ...choice(PLAYLIST_SORTS), description: "Order of the items. Default: the playlist's own order." },
  descending: { ...flag, description: 'Whether to reverse `sort`' },
  q: string({ maxLength: QUERY_CHARACTERS_MAX, description: 'Words to search for in the title, artist or album' }),
  inLibrary: { ...flag, description: 'True to leave out the songs that are not in the library' },
};

/** How many covers make up the picture of a playlist. */
export const PLAYLIST_COVERS = 4;

const PlaylistSchema = object(
  {
    id,
    name: { ...text, description: "Name of the playlist, unique among its owner's playlists" },
    owner: text,
    songs: count,
    createdAtMs: time,
  },
  {
    rules,
    visibility: { ...oneOf(VISIBILITIES), description: VISIBILITY_DESCRIPTION },
    isFollowing: { ...flag, description: 'Set if it follows a playlist file, so that its songs cannot be edited' },
    followsFolder: { ...flag, description: 'Set with `isFollowing` if it follows a folder instead of a file' },
    fileProblem: { ...extensible(FILE_PROBLEMS), description: 'Why its file cannot be followed at the moment' },
    editable: { ...flag, description: 'Whether you can edit it' },
    comment: { ...text, description: 'Description of the playlist; absent if it has none' },
    durationMs: { ...count, description: 'Total duration of its songs that are in the library' },
    covers: array(id, {
      maxItems: PLAYLIST_COVERS,
      description: 'IDs of its first few distinct covers, for /api/covers/{id}',
    }),
    cover: { ...id, description: 'ID of the cover that was uploaded for it; absent if it has none' },
    editors: array(text, { description: 'Names of the people other than the owner who added songs to it' }),
    has: { ...flag, description: 'Whether it contains the song given in the request; absent if none was given' },
    uncounted: {
      ...flag,
      description: 'True for a smart playlist if `countSmart` was false. Its totals are those of an empty playlist.',
    },
  },
);

export const PlaylistsSchema = array(PlaylistSchema);
export type PlaylistJson = Infer<typeof PlaylistsSchema>[number];

const addedBy = { ...nullable(text), description: 'Name of the profile that added it; null if unknown' };

const ownOrderIndex = { ...count, description: "Index in the playlist's own order, regardless of `sort` and `q`" };

const PlaylistPageSchema = extend(
  PlaylistSchema,
  {
    items: array(
      object(
        { id: itemId, songId: id, addedAtMs: time, song },
        { addedBy, called: importedNames, missing, index: ownOrderIndex },
      ),
      {
        description: 'Items in playlist order, starting at `offset`',
      },
    ),
  },
  {
    matching: { ...count, description: 'Number of items that match `q` and `inLibrary`; absent if neither was given' },
    inLibrary: { ...count, description: 'Number of its songs that are in the library' },
  },
);
export type PlaylistPageJson = Infer<typeof PlaylistPageSchema>;
export type ItemJson = PlaylistPageJson['items'][number];

const items = array(itemId);

const clientId = {
  ...id,
  description:
    'A random ID, so that the request can be repeated on any computer. A repeat returns the same playlist ID and ' +
    'changes nothing, even after a deletion. A name that is taken gets a number instead of being refused.',
};

const mayBeRepeated = {
  ...flag,
  description: 'True if the request may be late or repeated. Missing items are then no error.',
};

const CreatedSchema = object({ id, items, acknowledged });

const AddedSchema = object({ items, acknowledged });

const RemovedSchema = object({
  removed: { ...count, description: 'Number of items actually removed' },
  acknowledged,
});

const PreviewSchema = object({
  total: { ...count, description: 'Number of songs that the playlist would have' },
  durationMs: count,
  songs: array(song, { description: 'The first `limit` songs' }),
  fitting: { ...count, description: 'Number of songs that match the rules, before the limit is applied' },
  left: array(count, {
    description:
      'Number of songs left after each condition, in the order written. In an `any` group, each condition is counted separately.',
  }),
  library: { ...count, description: 'Total number of songs within the limits of the owner and the caller' },
});
export type PreviewJson = Infer<typeof PreviewSchema>;

/** Room for the largest picture in Base64, and the JSON around it. */
const COVER_BODY_BYTES_MAX = Math.ceil((HTTP_PICTURE_BYTES_MAX * 4) / 3) + 1_024;

const ParamsSchema = input({ id: idOf<PlaylistId>() });

const DeletedPlaylistSchema = object({
  id,
  name: text,
  owner: text,
  songs: { ...nullable(count), description: 'Null for a smart playlist' },
  deletedAtMs: time,
  deletedBy: { ...nullable(text), description: 'Null if the client did not say who deleted it' },
  restorable: { ...flag, description: 'Whether the caller may restore it' },
});

/** Stands for the playlists of all other people. */
export const OTHERS_PLAYLISTS = 'others';

/** How one person has arranged a playlist in their library. */
const PlacementSchema = object({
  playlist: text,
  isPinned: flag,
  isHidden: flag,
  folder: { ...text, description: 'Empty for none' },
  playedAtMs: { ...nullable(time), description: 'When the person last started it' },
});
export type PlacementJson = Infer<typeof PlacementSchema>;

export const placementRoutes = {
  'GET /api/playlists/placements': {
    summary: 'List the playlists that you have pinned, hidden, put in a folder or played',
    audience: 'listener',
    scope: 'limit',
    query: input({ profile }),
    response: array(PlacementSchema),
  },
  'POST /api/playlists/placements': {
    summary: 'Pin or hide playlists in your library, or put them in a folder. Omitted fields are unchanged.',
    audience: 'member',
    scope: 'limit',
    body: input(
      {
        profile,
        playlists: array(string({ pattern: `^([0-9a-f]{32}|${OTHERS_PLAYLISTS})$` }), {
          minItems: 1,
          maxItems: HTTP_SONGS_MAX,
          description:
            `Hiding "${OTHERS_PLAYLISTS}" hides all playlists of other people that are not pinned or in a folder. ` +
            'Pinning the key of a mix of the kind forgotten or new shows it in your music apps.',
        }),
      },
      {
        isPinned: flag,
        isHidden: flag,
        folder: string({ maxLength: 4 * PLAYLIST_NAME_CHARACTERS_MAX, description: 'Empty for none' }),
      },
    ),
    response: WrittenSchema,
  },
} as const satisfies Routes;

export const playlistRoutes = {
  'GET /api/playlists': {
    summary: 'List the playlists of one profile or of all profiles',
    audience: 'listener',
    scope: 'limit',
    query: input(
      {},
      {
        profile,
        song: {
          ...songId,
          description: 'ID of a song. If given, each playlist in the response says whether it contains that song.',
        },
        countSmart: {
          ...flag,
          description: 'False to list smart playlists without finding their songs, which is quicker. Default: true.',
        },
      },
    ),
    response: PlaylistsSchema,
  },
  'POST /api/playlists': {
    summary: 'Create a playlist',
    audience: 'member',
    scope: 'limit',
    body: input({ profile, name }, { songs: songIds, rules, visibility, comment, clientId, networkTag }),
    response: CreatedSchema,
  },
  'GET /api/playlists/:id': {
    summary: 'Get a playlist with its songs (paginated)',
    audience: 'listener',
    scope: 'limit',
    params: ParamsSchema,
    query: input({}, { ...paging, ...sortAndFilter }),
    response: PlaylistPageSchema,
  },
  'GET /api/playlists/:id/zip': {
    summary: "Download the original files of a playlist's songs as a ZIP, numbered in its order",
    audience: 'listener',
    scope: 'limit',
    params: ParamsSchema,
    type: 'application/zip',
  },
  'POST /api/playlists/:id/add': {
    summary: 'Add songs to a playlist',
    audience: 'member',
    scope: 'limit',
    params: ParamsSchema,
    body: input(
      {},
      {
        songs: songIds,
        called: {
          ...array(anyObject, { maxItems: HTTP_SONGS_MAX }),
          description:
            'Songs that are not in the library yet, each with `artist`, `title`, `album` and `durationMs`. They are added after `songs`.',
        },
        at: { ...index, description: 'Index to insert at. Default: the end.' },
        profile: { ...profile, description: 'Name of the profile adding them, for `addedBy`' },
        addedAtMs: array(count, {
          maxItems: HTTP_SONGS_MAX,
          description: 'When each song was first added, for undoing a removal. Default: now.',
        }),
        items: array(itemId, {
          maxItems: HTTP_SONGS_MAX,
          description:
            'A random ID for each new item, so that the request can be repeated on any computer. Items that the playlist has or had are skipped.',
        }),
        networkTag,
      },
    ),
    bodyBytesMax: 2 * HTTP_BODY_BYTES_MAX,
    response: AddedSchema,
  },
  'POST /api/playlists/:id/duplicates': {
    summary: 'Check which of some songs a playlist already contains, from any album and in any encoding',
    audience: 'member',
    scope: 'limit',
    params: ParamsSchema,
    body: input({ songs: songIds }),
    response: object({ songs: array(id) }),
  },
  'POST /api/playlists/:id/remove': {
    summary: 'Remove items from a playlist',
    audience: 'member',
    scope: 'limit',
    params: ParamsSchema,
    body: input(
      {
        items: {
          ...items,
          minItems: 1,
          maxItems: HTTP_SONGS_MAX,
          description: 'IDs of the items to remove. IDs stay valid while others edit the playlist; positions do not.',
        },
      },
      { once: mayBeRepeated, networkTag },
    ),
    response: RemovedSchema,
  },
  'POST /api/playlists/:id/move': {
    summary: 'Move an item within its playlist',
    audience: 'member',
    scope: 'limit',
    params: ParamsSchema,
    body: input({ item: itemId, to: { ...index, description: 'Index of the item after the move' } }),
    response: WrittenSchema,
  },
  'POST /api/playlists/:id/rename': {
    summary: 'Rename a playlist',
    audience: 'member',
    scope: 'limit',
    params: ParamsSchema,
    body: input({ name }),
    response: WrittenSchema,
  },
  'POST /api/playlists/:id/comment': {
    summary: "Change a playlist's description",
    audience: 'member',
    scope: 'limit',
    params: ParamsSchema,
    body: input({ comment }),
    response: WrittenSchema,
  },
  'POST /api/playlists/:id/cover': {
    summary: "Upload or remove a playlist's cover",
    audience: 'member',
    scope: 'limit',
    params: ParamsSchema,
    body: input({
      cover: orNull(string({ description: 'Base64-encoded image (JPEG, PNG or WebP). Null removes the cover.' })),
    }),
    bodyBytesMax: COVER_BODY_BYTES_MAX,
    response: WrittenSchema,
  },
  'POST /api/playlists/:id/visibility': {
    summary: 'Change who can see and edit a playlist. Only its owner can do this.',
    audience: 'member',
    scope: 'limit',
    params: ParamsSchema,
    body: input({ profile, visibility }),
    response: WrittenSchema,
  },
  'POST /api/playlists/:id/rules': {
    summary: 'Change the rules of a smart playlist',
    audience: 'member',
    scope: 'limit',
    params: ParamsSchema,
    body: input({ rules }),
    response: WrittenSchema,
  },
  'POST /api/playlists/:id/detach': {
    summary: 'Stop a playlist from following its file. It keeps its songs, which can then be edited.',
    audience: 'member',
    scope: 'limit',
    params: ParamsSchema,
    response: WrittenSchema,
  },
  'POST /api/playlists/preview': {
    summary: 'Preview the songs that smart playlist rules would match, without saving them',
    audience: 'member',
    scope: 'limit',
    body: input(
      { profile, rules },
      {
        limit: paging.limit,
        playlist: {
          ...idOf<PlaylistId>(),
          description: "The playlist that is being edited. Its owner's listening and libraries then count.",
        },
      },
    ),
    response: PreviewSchema,
  },
  'POST /api/playlists/:id/delete': {
    summary: 'Delete a playlist for everyone. It can be restored for 30 days.',
    audience: 'member',
    scope: 'limit',
    params: ParamsSchema,
    body: input({}, { profile }),
    response: WrittenSchema,
  },
  'GET /api/playlists/deleted': {
    summary: 'List the playlists that were deleted in the last 30 days, the latest first',
    audience: 'member',
    scope: 'limit',
    response: array(DeletedPlaylistSchema),
  },
  'POST /api/playlists/:id/restore': {
    summary: 'Restore a deleted playlist. It gets a new ID.',
    audience: 'member',
    scope: 'limit',
    params: ParamsSchema,
    response: extend(WrittenSchema, { id, name: text }),
  },
} as const satisfies Routes;
