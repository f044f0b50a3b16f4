// Tests which songs are crossfaded, and how a song that fades out is counted.
import t from 'tap';
import { errorResponse, pass, webPage } from '../../fixtures/parts/web-page.ts';

const openPage = await webPage(
  ...['crossfade', 'play-tracker', 'shared-queue'].map((name) => `state/player/${name}.ts`),
);

const HERON = { id: 'heron', albumId: 'tide', disc: 1, track: 1, durationMs: 60_000, genre: [] };

t.test('crossfade is off by default, and leaves out albums in order, audiobooks and groups', async (t) => {
  const web = await openPage(t, () => errorResponse(404, 'NOT_FOUND'));
  const into = (next: object, isShuffled = false): number => {
    const queue = { entries: [{ song: HERON }], index: 0, source: { isShuffled } };
    return web.crossfadeInto({ ...HERON, id: 'otter', albumId: 'river', ...next }, queue);
  };
  t.equal(into({}), 0);
  web.setCrossfade(6);
  t.equal(into({}), 6);
  t.equal(into({ albumId: 'tide', disc: 2 }), 0);
  t.equal(into({ albumId: 'tide', track: 2 }, true), 0);
  t.equal(into({ albumId: 'tide', track: 5 }, true), 6);
  t.equal(into(HERON, true), 0, 'a song on repeat');
  t.equal(into({ genre: ['Audiobook'] }), 0);
  t.equal(into({ durationMs: 3_600_000 }), 0);
  t.equal(into({ durationMs: 9_000 }), 3);
  web.activeDevices.value = [...web.activeDevices.value, 'kitchen'];
  t.equal(into({}), 0);
});

t.test('the part of a song that fades out counts towards its play', async (t) => {
  const reports: string[] = [];
  const web = await openPage(t, ({ method, path }) => {
    if (method === 'POST') reports.push(path);
    return Response.json({});
  });
  const heard = new web.PlayTracker();
  heard.begin(HERON, false);
  heard.goOn(28);
  await pass(20_000);
  heard.end(12);
  await pass();
  t.same(reports, ['/api/plays']);
});
