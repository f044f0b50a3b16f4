// A phone that downloaded a book as cue tracks keeps them until it has the book's file.
import t from 'tap';
import { marksById } from '../../../lib/playback/known-progress.ts';
import { errorResponse, pass, webPage } from '../../fixtures/parts/web-page.ts';

const song = (id: string) => ({ id, genre: [], durationMs: 1_000, bitrate: 64_000, files: [{ id: 'file' }] });
const BOOK = { ...song('book'), suffix: 'mp3', codec: 'mp3' };
const TRACKS = ['one', 'two'].map((id) => ({ ...song(id), sourceCodec: 'mp3' }));

const openPage = await webPage(
  'state/downloads/downloader.ts',
  'state/downloads/owner.ts',
  'api/connection.ts',
  'api/session.ts',
);

function storeWith(records: Record<string, [string, unknown][]>) {
  const kinds = new Map(Object.entries(records).map(([kind, all]) => [kind, new Map(all)]));
  const all = (kind: string) => kinds.set(kind, kinds.get(kind) ?? new Map()).get(kind) as Map<string, unknown>;
  return {
    all: async (kind: string) => new Map(all(kind)),
    ids: async (kind: string) => [...all(kind).keys()],
    lists: async () => [...all('list').values()],
    audio: async (id: string) => all('audio').get(id),
    get: async (kind: string, id: string) => all(kind).get(id),
    set: async (kind: string, id: string, value: unknown) => void all(kind).set(id, value),
    delete: async (kind: string, ids: string[]) => ids.forEach((id) => all(kind).delete(id)),
  };
}

t.test('downloaded tracks stay until their file has arrived', async (t) => {
  let canSend = false;
  const web = await openPage(t, ({ path }) => {
    if (path === '/api/session') return Response.json({ open: true, networkTags: ['home'] });
    if (path === '/api/hidden') return Response.json({ hidden: [], songs: [] });
    if (path === '/api/songs/outside-limit') return Response.json([]);
    if (path === '/api/albums/find')
      return Response.json({ found: [{ album: { id: 'gale', name: 'Gale' }, tracks: [BOOK] }] });
    if (path !== '/api/songs/book/audio') return errorResponse(404, 'NOT_FOUND');
    return canSend ? new Response('audio') : errorResponse(404, 'SONG_UNAVAILABLE');
  });
  web.setProfile('Anna');
  await web.openSession();
  await pass();
  web.isConnected.value = true;

  const store = storeWith({
    list: [['/albums/gale', { href: '/albums/gale', name: 'Gale', songs: TRACKS }]],
    audio: TRACKS.map(({ id }) => [id, { blob: new Blob(['x']), isAhead: false }]),
  });
  Object.assign(web.owner.value.store, store);
  const downloader = new web.Downloader(web.owner.value);
  t.teardown(() => downloader.close());
  const contents = async () => ({
    listed: downloader.lists.value[0].songs.map(({ id }: { id: string }) => id),
    stored: await store.ids('audio'),
  });

  await pass(5_000);
  t.ok(downloader.failed.has('book'), 'the file was asked for');
  t.same(await contents(), { listed: ['one', 'two'], stored: ['one', 'two'] });

  canSend = true;
  downloader.retry();
  await pass(5_000);
  t.same(await contents(), { listed: ['book'], stored: ['book'] });
});

t.test("the tracks continue at the book's place", async (t) => {
  const cueTrack = { song: 'two', resumeMs: 20_000 };
  const marks = marksById([{ songIds: ['book'], resumeMs: 80_000, changedAtMs: 5, cueTrack }]);
  t.same(marks.get('two'), { bookmark: { positionMs: 20_000, at: 5 } });
});
