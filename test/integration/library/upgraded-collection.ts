// A collection that release 0.5 really scanned gets the corrections of later releases, and keeps everything else.
import { appendFile, rename } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { flac, mp3 } from '../../fixtures/audio.ts';
import { computer } from '../../fixtures/computer.ts';
import { playlistsOn } from '../../fixtures/music/followed-playlist.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { FIFTH, releasedMissing } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';

const GENRE = 'Techno (Peak Time / Driving)';
const CHAPTERS = [
  ['CHAPTER001', '00:00:00.000'],
  ['CHAPTER001NAME', 'Dawn'],
  ['CHAPTER002', '00:00:02.000'],
  ['CHAPTER002NAME', 'Dusk'],
] as const;

async function keptBy(api: Listener, playlist: string) {
  return {
    songs: (await api.get('songs')).songs.map((song: any) => [song.id, song.albumId, song.addedAtMs]),
    liked: (await api.get('stars?profile=Anna')).total,
    hidden: (await api.get('hidden?profile=Anna')).notShuffled,
    smart: (await api.get(`playlists/${playlist}`)).items.map(({ songId }: any) => songId),
    trash: (await api.get('trash')).songs,
  };
}

t.test(
  'an upgrade from 0.5 corrects tags, and keeps ids, dates and choices',
  { skip: releasedMissing() },
  async (t) => {
    const old = await releasedComputer(t, FIFTH, {
      'Club/1.mp3': await mp3({ tags: { title: 'Pulse', artist: 'Ada Reed', album: 'Club', genre: GENRE } }),
      'Evening.m3u': 'Club/1.mp3\n',
      'Book/1.flac': flac({
        seconds: 4,
        tags: { title: 'Tale', artist: 'Bo Lund', album: 'Book', comments: CHAPTERS },
      }),
    });
    const [pulse] = await old.api.album('Club', 1, 'mp3');
    const [tale] = await old.api.album('Book', 1);
    const [techno] = (await old.api.get('genres')).genres;
    await old.api.act('stars', { songs: [pulse?.id], starred: true });
    await old.api.act('hidden', { genres: [techno.id], hidden: true });
    const rules = { all: [{ field: 'genre', op: 'is', value: 'Techno' }] };
    const { id } = await old.api.act('playlists', { name: 'Dancing', rules });
    await old.api.act('playlists/import', { path: join(old.music, 'Evening.m3u'), follow: true });
    const before = await keptBy(old.api, id);
    t.match(before, { liked: 1, hidden: [pulse?.id], smart: [pulse?.id], trash: { length: 0 } });
    await old.stop();

    const upgraded = await computer(t, 'laptop', old);
    const { api, events } = upgraded;
    t.same(...(await eventually(async () => (await api.get('genres')).genres.map(({ name }: any) => name), [GENRE])));
    t.same(...(await eventually(async () => (await api.get(`songs/${tale?.id}`)).chapters?.length, 2)));
    await settled(upgraded);
    t.strictSame(await keptBy(api, id), before);
    t.same(
      events.filter(({ event, bytesTotal }) => event === 'scan' && bytesTotal !== 0),
      [],
      'no file is read in full',
    );

    await rename(join(old.music, 'Evening.m3u'), join(old.music, 'Late.m3u'));
    await appendFile(join(old.music, 'Late.m3u'), 'Book/1.flac\n');
    t.same(...(await eventually(async () => (await playlistsOn(api)).includes('Evening (follows): Pulse Tale'), true)));
  },
);
