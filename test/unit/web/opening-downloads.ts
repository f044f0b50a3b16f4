// Away from home, the first page shows the downloads before the songs' audio has been read from storage.
import t from 'tap';
import { errorResponse, pass, webPage } from '../../fixtures/parts/web-page.ts';

const song = (id: string) => ({ id, title: id, artist: '', album: '', genre: [], durationMs: 1_000, sizeBytes: 1 });
const TRIP = { href: '/playlists/0123abcd', name: 'Trip', songs: [song('aaaaaaaa'), song('bbbbbbbb')] };

const openPage = await webPage(
  'state/downloads/downloads.ts',
  'state/downloads/owner.ts',
  'api/connection.ts',
  'api/offline.ts',
);

t.test('Home lists the downloads at once, but no song is offered until it can play', async (t) => {
  const web = await openPage(t, () => errorResponse(503, 'INTERNAL'));
  const ids = TRIP.songs.map(({ id }) => id);
  let finishReading = (): void => undefined;
  const audio = new Promise((resolve) => {
    finishReading = () => resolve(new Map(ids.map((id) => [id, { blob: new Blob(['x']), isAhead: false }])));
  });
  const store = {
    name: 'anna',
    lists: async () => [TRIP],
    ids: async () => ids,
    all: () => audio,
    get: async () => {},
  };
  web.isConnected.value = false;
  web.owner.value = { networkTag: 'home', store, outbox: { all: () => [] } };

  const answers = new Map<string, unknown>();
  for (const path of ['/api/history/recent?limit=6', '/api/songs/aaaaaaaa'])
    void web.offline.respond(path).then(async (response: Response) => answers.set(path, await response.json()));
  await pass();
  t.match([...answers.values()], [{ sources: [{ name: 'Trip' }] }]);
  t.equal(answers.size, 1, 'a request for a song waits');
  t.equal(web.isFromDownloads.value, true);
  t.equal(web.downloadStateOf(TRIP.href), 'downloaded');
  t.equal(web.isStored('aaaaaaaa'), false);

  finishReading();
  await pass();
  t.match(answers.get('/api/songs/aaaaaaaa'), { title: 'aaaaaaaa' });
  t.equal(web.isStored('aaaaaaaa'), true);
});
