// The app's first load asks for nothing twice, and still misses no change.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Test } from 'tap';
import { mp3 } from '../fixtures/audio.ts';
import { computer } from '../fixtures/computer.ts';
import { PASSWORD, privateHouse } from '../fixtures/private-house.ts';
import { settled } from '../fixtures/settled.ts';
import { home, type Home, tags } from '../fixtures/whole-peer.ts';
import { until } from '../lab/until.ts';
import { appTest } from './app-parts/app-test.ts';
import { becomesTrue, hold, REFUSED, type Watch } from './app-parts/visitor.ts';

/** Lists the page's requests in `asked`, apart from the probes of a slow computer, and notes the stream's keep-alive. */
const RECORD = `{
  const send = fetch;
  window.asked = [];
  window.fetch = async (path, options) => {
    if (options?.credentials !== 'omit') asked.push(String(path));
    const response = await send(path, options);
    if (String(path).startsWith('/api/events')) {
      const write = (text) => {
        window.isAtRest ||= text.includes('still here');
        window.hasEvents ||= text.includes('event: ');
      };
      response.clone().body.pipeThrough(new TextDecoderStream()).pipeTo(new WritableStream({ write })).catch(() => {});
    }
    return response;
  };
}`;

async function withSong(t: Test): Promise<Home> {
  const folders = await home(t);
  await writeFile(join(folders.music, 'one.mp3'), await mp3({ tags: tags('One') }));
  return folders;
}

/** A computer that has just started may announce real changes, such as its roles, so this loads until there are none. */
async function firstLoad(watch: Watch, url: string, person: { name: string; password?: string }): Promise<string[]> {
  const load = async () => {
    const page = await watch.open();
    await page.addInitScript(RECORD);
    await watch.visit(url, { ...person, page });
    await becomesTrue(page, 'window.isAtRest');
    await watch.settled(page);
    return page.evaluate<{ asked: string[]; hasEvents: boolean }>('({ asked, hasEvents })');
  };
  return (await until('nothing changes during a load', load, ({ hasEvents }) => !hasEvents)).value.asked;
}

const repeated = (paths: readonly string[]): string[] => paths.filter((path, at) => paths.indexOf(path) < at);

appTest('the first load in an open house asks for nothing twice', async (t, watch) => {
  const { peer } = await computer(t, 'study', await withSong(t));
  await settled(peer);

  const asked = await firstLoad(watch, peer.httpUrl, { name: 'Anna' });
  t.ok(asked.includes('/api/status'));
  t.strictSame(repeated(asked), [], asked.join(' '));
});

appTest('the first load in a private house asks for nothing twice', async (t, watch) => {
  const study = await privateHouse(t, { Anna: 'owner' }, await withSong(t));

  const asked = await firstLoad(watch, study.httpUrl, { name: 'Anna', password: PASSWORD });
  t.ok(asked.includes('/api/status'));
  t.strictSame(repeated(asked), [], asked.join(' '));
});

appTest('a change just before the event stream opens is not missed', async (t, watch) => {
  const { peer, api } = await computer(t, 'study', await withSong(t));
  const page = await watch.open();
  const release = await hold(page, '**/api/events*');

  // The page stops waiting for the stream, and shows what it has read without it.
  await watch.visit(`${peer.httpUrl}/playlists`, { name: 'Anna', page });
  await page.waitForResponse(/\/api\/playlists(\?|$)/);
  await api.post('playlists', { profile: 'Anna', name: 'Just in time' });
  await settled(peer);
  release();
  await page.getByText('Just in time').first().waitFor();
});

appTest('a session that has changed before the event stream opens is read again', async (t, watch) => {
  const study = await privateHouse(t, { Anna: 'owner' }, await withSong(t));
  const page = await watch.open();
  watch.expect(REFUSED);
  await page.route(
    '**/api/session',
    async (route) => {
      const current = (await (await route.fetch()).json()) as object;
      await route.fulfill({ json: { ...current, user: { name: 'Former name', rank: 'owner' } } });
    },
    { times: 1 },
  );

  await watch.visit(study.httpUrl, { name: 'Anna', password: PASSWORD, page });
  await page.getByRole('button', { name: 'Anna: settings and more' }).waitFor();
});
