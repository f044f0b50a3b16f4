// Playlist entries and likes of songs that arrive in the library later.
import { dirname, join } from 'node:path';
import t from 'tap';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { runImport } from '../../fixtures/clients/imports.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home } from '../../fixtures/whole-peer.ts';

const THAW = { artist: 'Ruth Amsel', album: 'Thaw', year: 2003, titles: ['Icicle', 'Puddle'], format: 'flac' } as const;
const LIKES = ['Icicle - 2011 Remaster', 'Puddle - Live'].map((title) => ({
  song: { artist: 'Ruth Amsel', title, album: '', durationMs: 0 },
  at: 1_500_000_000_000,
}));
const anna = profileNamed('Anna');

const addLikes = ({ peer }: Computer) =>
  runImport(peer, 'Anna', { likes: LIKES.map((like) => ({ type: 'like', ...like })) });
const likesOf = ({ peer }: Computer) => peer.core.people(({ stars }) => stars.of(anna.profile));
const waitingOf = ({ peer }: Computer) =>
  peer.core.people(({ lateLikes }) => lateLikes.waiting().map(({ song }) => song.title));

t.test('entries and likes find their songs when these arrive, and an unlike is final', async (t) => {
  const folders = await home(t);
  const before = await computer(t, 'attic', folders);
  const m3u =
    'D:\\Music\\Ruth Amsel\\Thaw\\01 Icicle.mp3\n#EXTINF:2,Ruth Amsel - Puddle\nhttp://old.invalid/stream?id=2';
  const { id } = await before.api.act('playlists/import', {
    path: 'Old.m3u',
    content: Buffer.from(m3u).toString('base64'),
  });
  await addLikes(before);
  await addLikes(before);
  t.equal((await waitingOf(before)).length, 2);
  const earlier = join(dirname(folders.music), 'earlier.jsonl.gz');
  await before.run('backup', earlier);
  await before.peer.stop();

  await writeAlbum(folders.music, THAW);
  const attic = await computer(t, 'attic', folders);
  const [icicle] = await attic.api.album('Thaw', 2);
  const { items } = await attic.api.get(`playlists/${id}`);
  t.same(
    items.map(({ song }: any) => song?.title),
    ['Icicle', 'Puddle'],
  );
  await eventually(() => waitingOf(attic), ['Puddle - Live']);
  t.same(await likesOf(attic), [{ song: icicle?.id, at: LIKES[0]?.at }]);

  await attic.api.act('stars', { songs: [icicle?.id], starred: false });
  t.match(await attic.run('restore', '--backup', earlier), { code: 0 });
  t.same([await waitingOf(attic), await likesOf(attic)], [['Puddle - Live'], []]);

  const file = join(dirname(folders.music), 'backup.jsonl.gz');
  await attic.run('backup', file);
  await attic.peer.stop();
  const fresh = await computer(t, 'fresh');
  t.match(await fresh.run('restore', '--backup', file), { code: 0 });
  t.same(await waitingOf(fresh), ['Puddle - Live'], 'backups have the likes that are still waiting');
});
