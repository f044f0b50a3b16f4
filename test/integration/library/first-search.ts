// The first search after a start, when the names of shown folders and files haven't been read yet.
import t, { type Test } from 'tap';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { flacFile } from '../../fixtures/music/tagged-files.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';

const COMPLETE = {
  songs: [{ title: 'Tide' }],
  folders: [{ name: 'Tide tapes' }],
  byFileName: [{ title: 'Encore' }],
  areNamesPending: undefined,
};

async function start(t: Test): Promise<(query: string) => Promise<any>> {
  const where = await home(t);
  await fill(where.music, {
    'Tide tapes/tide matrix.flac': flacFile({ ARTIST: 'Nora', ALBUM: 'Live', TITLE: 'Encore' }, 300),
    'Ada/1.flac': flacFile({ ARTIST: 'Ada', ALBUM: 'Sea', TITLE: 'Tide' }, 400),
  });
  const peer = await settledPeer(t, where);
  const get = async (path: string): Promise<any> => (await asMachine(peer, `/api/${path}`)).json;
  await asMachine(peer, '/api/folders/show', { path: where.music, isShown: true });
  t.equal(...(await eventually(async () => (await get('tree')).folder.songs, 2)));
  return (query) => get(`search?${query}`);
}

t.test('only a caller who agrees gets the names later', async (t) => {
  const search = await start(t);
  const byTags = { ...COMPLETE, folders: undefined, byFileName: undefined };
  t.match(await search('q=tide&names=ifReady'), { ...byTags, areNamesPending: true });
  t.match(await search('q=tide'), COMPLETE);
  t.match(await search('q=tide&names=ifReady'), COMPLETE);
  t.match(await search('q=tide&names=never'), byTags);
});

t.test('a search that finds nothing by tags waits for the names', async (t) => {
  const search = await start(t);
  const found = await search('q=matrix&names=ifReady&groups=true');
  t.match(found, { total: 0, byFileName: COMPLETE.byFileName, areNamesPending: undefined });
});
