// A download keeps the songs that a limit hides, and still drops those that have left its list.
import t, { type Test } from 'tap';
import { errorResponse, webPage } from '../../fixtures/parts/web-page.ts';

const openPage = await webPage('state/downloads/lists.ts', 'api/offline.ts');

/** Songs in upper case are outside the limit. Those with the same letter are one recording on two albums. */
const song = (id: string) => ({ id, recordingId: id.toLowerCase(), genre: [], durationMs: 1_000, files: [] });
const isOutside = (id: string): boolean => id === id.toUpperCase();
const item = (id: string) => ({ id: `item-${id}`, songId: id, song: isOutside(id) ? null : song(id) });

const ANSWERS: Record<string, (ids: string[]) => object> = {
  '/api/albums/find': (ids) => ({ found: [{ album: { id: 'one' }, tracks: ids.map(song) }] }),
  '/api/playlists/one': (ids) => ({ id: 'one', items: ids.map(item) }),
  '/api/playlists/smart': (ids) => ({ id: 'smart', rules: {}, items: ids.map(item) }),
  '/api/playlists/kids': (ids) => ({ id: 'kids', rules: { all: [{ field: 'library' }] }, items: ids.map(item) }),
  '/api/mixes/one': (ids) => ({ suggestions: ids.map(item) }),
  '/api/stars': (ids) => ({ stars: ids.map(item) }),
  '/api/tree/songs': (ids) => ({ total: ids.length, songs: ids.map(song) }),
};

/** @param stored the downloaded songs, a letter each @param listed the songs that the computer lists now */
async function refreshed(t: Test, href: string, stored: string, listed: string): Promise<string> {
  const web = await openPage(t, ({ path, body }) => {
    if (path === '/api/songs/outside-limit') return Response.json(body.songs.filter(isOutside));
    const answer = ANSWERS[path]?.([...listed]);
    return answer ? Response.json(answer) : errorResponse(404, 'NOT_FOUND');
  });
  web.offline.audio = new Map([...stored].map((id) => [id, {}]));

  const download = { href, name: 'One', songs: [...stored].map(song), items: [...stored].map(item) };
  const [list] = await web.currentLists(download, { hidden: [], songs: [] });
  return list.songs.map(({ id }: any) => id).join('');
}

for (const href of ['/albums/one', '/playlists/smart', '/mixes/one', '/folders'])
  t.test(`${href} keeps the songs outside the limit in their places`, async (t) => {
    t.equal(await refreshed(t, href, 'AbCDefG', 'bfh'), 'AbCDfGh');
  });

for (const href of ['/playlists/one', '/liked'])
  t.test(`${href} keeps a song outside the limit only while it names it`, async (t) => {
    t.equal(await refreshed(t, href, 'AbCd', 'Ab'), 'Ab');
  });

t.test('a song is not replaced by the same recording on an album within the limit', async (t) => {
  t.equal(await refreshed(t, '/playlists/smart', 'bAc', 'bac'), 'bAc');
});

t.test('a smart playlist keeps its songs when the library in its rules has ended', async (t) => {
  t.equal(await refreshed(t, '/playlists/kids', 'ab', ''), 'ab');
});
