// Real files that credit a guest in different tags.
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { flac, mp3 } from '../../fixtures/audio.ts';
import { computer } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home } from '../../fixtures/whole-peer.ts';

t.test(
  'a like and a playlist entry follow a guest from the title to the artist, not to the solo version',
  async (t) => {
    const folders = await home(t);
    const at = (name: string): string => join(folders.music, name);
    const tags = { title: 'Rope', artist: 'Ida Marsh', album: 'Reeds', track: 1 };
    await writeFile(at('duet.mp3'), await mp3({ frequency: 300, tags: { ...tags, title: 'Rope (feat. Sam Vale)' } }));
    await writeFile(at('solo.mp3'), await mp3({ frequency: 500, tags: { ...tags, track: 2 } }));
    const { api } = await computer(t, 'laptop', folders);
    const [duet, solo] = await api.album('Reeds', 2, 'mp3');
    await api.act('stars', { songs: [duet?.id], starred: true });
    const playlist = await api.act('playlists', { name: 'Knots', songs: [duet?.id, solo?.id] });

    await rm(at('duet.mp3'));
    await writeFile(at('duet.flac'), flac({ tags: { ...tags, artist: 'Ida Marsh feat. Sam Vale' } }));
    const formats = (entries: any[]): string[] => entries.map(({ song }) => song?.suffix);
    t.strictSame(...(await eventually(async () => formats((await api.get('stars?profile=Anna')).stars), ['flac'])));
    t.strictSame(formats((await api.get(`playlists/${playlist.id}`)).items), ['flac', 'mp3']);
    t.has(await api.get(`songs/${duet?.id}`), { suffix: 'flac', albumId: duet?.albumId });
  },
);
