// The guest loses power right after saving things. The other computer never returns, so it can't supply anything.
import assert from 'node:assert/strict';
import { addToDesk, type Home, newDisk, switchOn, type Trial } from '../home.ts';
import { assertHasSongs, makeSongs } from '../songs.ts';

const CACHE_BYTES = 777_000_000;
const profile = 'anna';

export async function powerCut(home: Home, trial: Trial): Promise<void> {
  const { guest, peer, desk } = home;
  const { client } = peer;
  const copies = makeSongs('Copy', 65);
  const uploads = makeSongs('Upload', 3);
  const handedOver = makeSongs('Last', 24);
  const [song = ''] = await addToDesk(home, copies);
  await desk.waitUntilProtected(copies.length);

  const disk = await newDisk(home, 'FAT32');
  await peer.command('folders', 'inbox', `${disk.path}/Inbox`);
  assert.match(await peer.upload(uploads), /You can delete your copy\./);

  await client.api('POST /api/network/set', { body: { copies: 1 } });
  await addToDesk(home, handedOver);
  await desk.command('retire');
  await Promise.all([guest.cutPower(), home.deskProcess.kill('SIGKILL')]);
  await switchOn(home);
  await trial('65 copies survive a power cut', () => peer.assertPlays(copies));
  await trial('24 songs survive a power cut just after leave', () => peer.assertPlays(handedOver));
  await trial('an upload to FAT32 survives a power cut', async () => assertHasSongs(await disk.files(), uploads));

  await peer.command('playlist', 'create', 'Evening', '--profile', profile);
  await peer.command('playlist', 'add', 'Evening', song, '--profile', profile);
  await client.api('POST /api/stars', { body: { profile, starred: true, songs: [song] } });
  await client.api('POST /api/ratings', { body: { profile, song, rating: 4 } });
  // This comes last, because any later sync on ext4 would save its rename too.
  await client.api('POST /api/storage', { body: { cacheBytes: CACHE_BYTES } });
  await guest.cutPower();
  await switchOn(home);
  await trial('a like survives a power cut', async () => {
    assert.equal((await client.api('GET /api/stars', { query: { profile } })).stars[0]?.songId, song);
  });
  await trial('a rating survives a power cut', async () => {
    assert.equal((await client.api('GET /api/ratings', { query: { profile, song } })).ratings[0]?.rating, 4);
  });
  await trial('a playlist survives a power cut', async () => {
    assert.match(await peer.command('playlist', 'show', 'Evening'), /Copy 1\b/);
  });
  await trial('a setting survives a power cut', async () => {
    assert.equal((await client.api('GET /api/storage')).cacheBytes, CACHE_BYTES);
  });
}
