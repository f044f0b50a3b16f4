// Podcasts as their programs save them. The app and music apps list the episodes in the order of their dates.
import t from 'tap';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { song, type Tags } from '../../fixtures/collections/files.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const EPISODES = [
  { title: 'Owls', date: '2024-11-27' },
  { title: 'Bats', date: '2025-01-08' },
  { title: 'Moths', date: '2025-04-02' },
  { title: 'Ants', date: '2025-05-14' },
];

const SHOWS: Record<string, { readonly names?: readonly string[]; readonly tagsOf?: (index: number) => Tags }> = {
  'Host Names': { names: ['ABC8841207733', 'ABC1290045518', 'ABC5507719264', 'ABC3001986420'] },
  'Title Names': { names: ['Owls', 'Top 10 Bats', 'Moths', 'Ants'] },
  'Day First': { names: ['27-11-2024 Owls', '08-01-2025 Bats', '02-04-2025 Moths', '14-05-2025 Ants'] },
  'New Season': { tagsOf: (index) => ({ TRACKNUMBER: index || 7 }) },
  'Two Strands': { tagsOf: (index) => ({ DISCNUMBER: 2 - (index % 2), TRACKNUMBER: index + 1 }) },
  'Packed Dates': {
    names: ['20241127 Owls', '20250108 Bats', '20250402 Moths', '20250514 Ants'],
    tagsOf: () => ({ DATE: '' }),
  },
};

const files: Record<string, Buffer> = {};
for (const [ALBUM, { names, tagsOf }] of Object.entries(SHOWS)) {
  for (const [index, { title, date }] of EPISODES.entries()) {
    const tags = { TITLE: title, ARTIST: 'Ona Quill', ALBUM, DATE: date, ...tagsOf?.(index) };
    const [path, bytes] = song(`Podcasts/${ALBUM}/${names?.[index] ?? title}.mp3`, tags, { sound: ALBUM + title });
    files[path] = await bytes;
  }
}

const where = await home(t);
await fill(where.music, files);
const peer = await settledPeer(t, where);
const anna = new Listener(peer.httpUrl, where);
const app = await MusicApp.of(peer);

for (const show of Object.keys(SHOWS)) {
  t.test(`the episodes of ${show} are in the order of their dates`, async (t) => {
    const episodes = await anna.album(show, EPISODES.length, 'mp3');
    t.has(episodes, EPISODES);

    const { album } = await app.ask('getAlbum', { id: episodes[0]!.albumId! });
    const sorted = album.song.toSorted((a: any, b: any) => a.discNumber - b.discNumber || a.track - b.track);
    t.has(
      sorted,
      EPISODES.map(({ title }, index) => ({ title, track: index + 1 })),
      'also in a music app that sorts by disc and track',
    );
  });
}
