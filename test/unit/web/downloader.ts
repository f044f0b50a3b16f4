// What the downloader reports while a song arrives, and what it keeps when a download is removed.
import t, { type Test } from 'tap';
import { errorResponse, type PageRequest, pass, webPage } from '../../fixtures/parts/web-page.ts';

const openPage = await webPage(
  'state/downloads/downloads.ts',
  'state/downloads/owner.ts',
  'state/player/now.ts',
  'api/connection.ts',
  'api/offline.ts',
  'api/session.ts',
  'api/this-device.ts',
);

const song = (id: string) => ({ id, codec: 'mp3', genre: [], durationMs: 1_000, sizeBytes: 100, bitrate: 800 });
const ONE = song('aaaaaaaa');
const TWO = song('bbbbbbbb');
const ALBUM = { href: '/albums/al-1', name: 'Live', songs: [ONE, TWO] };
const TRIP = { href: '/playlists/0123abcd', name: 'Trip', songs: [] };

interface Phone {
  readonly lists: readonly { href: string }[];
  readonly stored?: readonly { id: string }[];
  readonly changes?: readonly object[];
  readonly respond?: (request: PageRequest) => Response;
}

async function phoneWith(t: Test, { lists, stored = [], changes = [], respond }: Phone) {
  const web = await openPage(t, respond ?? (() => errorResponse(503, 'INTERNAL')));
  if (respond) await web.openSession();
  const audio = new Map(stored.map(({ id }) => [id, { blob: new Blob(['x']), isAhead: false }]));
  const kinds: Record<string, Map<string, unknown>> = { audio, list: new Map(lists.map((one) => [one.href, one])) };
  const of = (kind: string) => (kinds[kind] ??= new Map());
  const store = {
    name: web.owner.value?.store.name,
    lists: async () => [...of('list').values()],
    ids: async (kind: string) => [...of(kind).keys()],
    all: async (kind: string) => new Map(of(kind)),
    get: async (kind: string, id: string) => of(kind).get(id),
    set: async (kind: string, id: string, value: unknown) => void of(kind).set(id, value),
    delete: async (kind: string, ids: string[]) => ids.forEach((id) => of(kind).delete(id)),
  };
  web.isConnected.value = respond !== undefined;
  web.isPlayerTab.value = true;
  web.owner.value = { networkTag: 'home', store, outbox: { all: () => [], playlistChanges: () => changes } };
  await pass();
  return { web, audio, covers: of('covers') };
}

t.test('removing an album keeps a song that was added to a downloaded playlist offline', async (t) => {
  const changes = [{ kind: 'addition', playlist: { id: '0123abcd' }, item: '1', track: TWO, at: 1 }];
  const { web, audio } = await phoneWith(t, { lists: [ALBUM, TRIP], stored: ALBUM.songs, changes });
  await web.downloader.value.remove(ALBUM.href);
  t.same([...audio.keys()], [TWO.id]);
});

t.test('removing a download frees the song that is paused in the player', async (t) => {
  const { web, audio } = await phoneWith(t, { lists: [ALBUM], stored: ALBUM.songs });
  web.queue.value = { ...web.queue.value, entries: [{ id: 1, song: ONE }], index: 0 };
  await web.downloader.value.remove(ALBUM.href);
  t.same([audio.size, web.downloader.value.audio.size], [0, 0]);
});

t.test('a book in one file shows how much of it has arrived', async (t) => {
  const respond = ({ path }: PageRequest): Response => {
    if (path === '/api/session') return Response.json({ open: true, networkTags: ['home'] });
    if (!path.endsWith('/audio')) return errorResponse(404, 'NOT_FOUND');
    const body = new ReadableStream({ start: (stream) => stream.enqueue(new Uint8Array(40)) });
    return new Response(body, { headers: { 'content-length': '100' } });
  };
  const book = { ...ALBUM, songs: [ONE] };
  const { web } = await phoneWith(t, { lists: [book], respond });
  await pass(2_000);
  t.match(web.progressOf(book), { done: 0, share: 0.4, text: '40% downloaded' });
});

t.test("an album's cover file is stored and shown offline, beside its songs' own pictures", async (t) => {
  const respond = ({ path }: PageRequest): Response => {
    if (path === '/api/session') return Response.json({ open: true, networkTags: ['home'] });
    if (path === '/api/hidden') return Response.json({ songs: [], albums: [], artists: [] });
    return path.startsWith('/api/covers/') ? new Response('picture') : errorResponse(503, 'INTERNAL');
  };
  const songs = [ONE, TWO].map((each) => ({
    ...each,
    album: 'Live',
    albumId: 'al-1',
    cover: each.id,
    albumCover: 'cccccccc',
  }));
  const trip = { ...TRIP, songs };
  const { web, covers } = await phoneWith(t, { lists: [trip], stored: songs, respond });
  await pass(10_000);
  t.ok(covers.has('cccccccc'));
  t.equal(web.downloaded.value.album('al-1').cover, 'cccccccc');
});
