// Playlists, likes and hidden music as a person with a limit sees and edits them.
import t from 'tap';
import type { AnyInput, RouteName } from '../../../lib/api/request.ts';
import { houseWithLimitedChild, MARKER } from '../../fixtures/houses/limited-child.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';

const { peer, anna, ben, ids, first: adult } = await houseWithLimitedChild(t);
type Person = typeof ben;

const songs = await songsOf(peer);
const [a, b, c] = songs.filter(({ album }) => album === `${MARKER.kids} thing album`).map(({ id }) => id) as string[];
const [, smart, , , forAdults] = ids['playlists'] as string[];

const get = async ({ caller }: Person, route: RouteName, input?: AnyInput) => (await caller.ask(route, input)).json;
const pageOf = (person: Person, id: unknown, query = {}) =>
  get(person, 'GET /api/playlists/:id', { params: { id }, query } as AnyInput);
const entriesOf = async (id: string) => (await pageOf(anna, id)).items.map(({ songId }: any) => songId);
const create = async (person: Person, name: string, list: unknown[]): Promise<string> =>
  (await get(person, 'POST /api/playlists', { body: { profile: person.name, name, songs: list } })).id;

t.test('a song outside the limit keeps its place, and has no names to show, find or sort by', async (t) => {
  const id = await create(anna, 'Family', [a, adult.id, b]);
  const whole = await pageOf(anna, id);
  const page = await pageOf(ben, id);

  t.match(page, { songs: 3, inLibrary: 2, durationMs: 4_000, covers: { length: 1 } });
  t.strictSame(page.items[1], { ...whole.items[1], song: null });
  t.equal((await pageOf(ben, id, { q: MARKER.adults })).matching, 0);
  t.equal((await pageOf(ben, id, { sort: 'title' })).items[0].index, 1);
  t.equal((await pageOf(anna, id, { q: MARKER.adults })).matching, 1, 'others still find it');

  const summary = (await get(ben, 'GET /api/playlists')).find((one: any) => one.id === id);
  t.match(summary, { songs: 2, durationMs: 4_000, covers: { length: 1 } });
  t.match((await ben.app.ask('getPlaylist', { id: `pl-${id}` })).playlist, { songCount: 2, duration: 4 });
});

t.test('a smart playlist leaves out the songs outside the limit', async (t) => {
  const { songs: total, items } = await pageOf(ben, smart);
  const own = songs.filter(({ title }) => title.includes(MARKER.kids));
  t.ok(total > 0 && total === items.length && items.every(({ song }: any) => song), 'it has no gaps');
  t.ok(total <= own.length + 1);
});

t.test("another person's playlist is left out if it has songs, but none within the limit", async (t) => {
  const empty = await create(anna, 'Empty', []);
  const listed = (await get(ben, 'GET /api/playlists')).map(({ id }: any) => id);
  t.same([listed.includes(forAdults), listed.includes(empty)], [false, true]);
  t.notMatch(JSON.stringify(await ben.app.ask('getPlaylists')), forAdults);

  const unknown = await pageOf(ben, 'f'.repeat(32));
  t.strictSame(await pageOf(ben, forAdults), unknown);
  t.strictSame(await get(ben, 'POST /api/playlists/:id/delete', { params: { id: forAdults! }, body: {} }), unknown);

  const own = await create(ben, 'Mine', []);
  await get(anna, 'POST /api/playlists/:id/add', { params: { id: own }, body: { songs: [adult.id] } });
  t.match(await pageOf(ben, own), { songs: 1, inLibrary: 0 }, 'their own stays');
});

t.test("Activity doesn't name a playlist that is left out, also once it has been deleted", async (t) => {
  const id = await create(anna, 'Late night', [adult.id]);
  await create(anna, 'Early morning', [a]);
  const activityOf = async ({ caller }: Person): Promise<string> =>
    (await caller.ask('GET /api/log', { query: { last: 100, names: true } })).text;
  t.match(await activityOf(anna), 'Late night');
  t.match(await activityOf(ben), 'Early morning');
  t.notMatch(await activityOf(ben), 'Late night');

  await get(anna, 'POST /api/playlists/:id/delete', { params: { id }, body: {} });
  t.match(await activityOf(anna), 'Late night');
  t.notMatch(await activityOf(ben), 'Late night');
});

t.test("a music app's edits hit the right entries, and keep those that it can't see", async (t) => {
  const id = await create(anna, 'Car', [adult.id, a, b]);
  await ben.app.ask('updatePlaylist', { playlistId: `pl-${id}`, songIndexToRemove: 0, songIdToAdd: `so-${adult.id}` });
  t.strictSame(await entriesOf(id), [adult.id, b]);

  await ben.app.ask('createPlaylist', { playlistId: `pl-${id}`, songId: [`so-${b}`, `so-${c}`] });
  t.strictSame(await entriesOf(id), [adult.id, b, c]);
});

t.test('a song outside the limit is neither added nor found by an import', async (t) => {
  const id = await create(ben, 'Bedtime', [a]);
  const added = await get(ben, 'POST /api/playlists/:id/add', { params: { id }, body: { songs: [adult.id] } });
  t.match(added, { error: { code: 'NOT_FOUND' } });
  t.equal(await create(ben, 'Loud', [adult.id]), undefined);

  const content = Buffer.from(`#EXTM3U\n#EXTINF:2,${adult.artist} - ${adult.title}\nsong.flac\n`).toString('base64');
  const importAs = (person: Person, more: object) =>
    get(person, 'POST /api/playlists/import', { body: { profile: person.name, path: '/list.m3u', ...more } });
  t.match(await importAs(anna, { content }), { missing: { length: 0 } });
  const imported = await importAs(ben, { content });
  t.match(imported, { missing: { length: 1 } });
  t.notMatch(JSON.stringify(await pageOf(ben, imported.id)), MARKER.adults);
  t.match(await importAs(ben, {}), { error: { code: 'FORBIDDEN' } }, "nor is a music folder's file read");
});

t.test('likes and places outside the limit are accepted, and are listed without names', async (t) => {
  const things = { profile: 'Ben', songs: [adult.id], albums: [adult.albumId], artists: [adult.artists![0]!.id] };
  for (const starred of [false, true])
    t.equal((await ben.caller.ask('POST /api/stars', { body: { ...things, starred } })).status, 200);
  await ben.app.ask('createBookmark', { id: `so-${adult.id}`, position: 500, comment: adult.title });

  const query = { profile: 'Ben' };
  t.equal((await get(anna, 'GET /api/stars', { query })).albums[0].id, adult.albumId);
  const { stars } = await get(ben, 'GET /api/stars', { query });
  t.match(stars[0], { songId: adult.id, song: null });
  t.match((await get(ben, 'GET /api/bookmarks', { query })).bookmarks[0], { positionMs: 500 });

  for (const route of ['GET /api/stars', 'GET /api/ratings', 'GET /api/hidden', 'GET /api/bookmarks'] as const)
    t.notMatch((await ben.caller.ask(route, { query })).text, MARKER.adults, route);
});
