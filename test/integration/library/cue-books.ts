// A book with a cue sheet plays as its file, whichever way its tracks are named.
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { toSubsonicSongId } from '../../../peer/http/subsonic/ids.ts';
import { cueTrackId } from '../../../storage/library/entries.ts';
import { flac, m4a, wav } from '../../fixtures/audio.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { computer } from '../../fixtures/computer.ts';
import { bookSheet } from '../../fixtures/music/cue.ts';
import { home } from '../../fixtures/whole-peer.ts';

const TITLES = ['Calm', 'Breeze', 'Storm', 'Wreck'];
const QUEUE = `queues/Anna/${'5'.repeat(32)}`;

t.test('a Libation book is sent at its own size without ffmpeg, and is one song in the trash', async (t) => {
  const path = process.env['PATH'];
  process.env['PATH'] = '';
  t.teardown(() => void (process.env['PATH'] = path));
  const folders = await home(t);
  const audio = m4a({ seconds: 240, tags: { title: 'Gale', artist: 'Edith Crane', album: 'Gale' } });
  await writeFile(join(folders.music, 'Gale.m4b'), audio);
  await writeFile(join(folders.music, 'Gale.cue'), bookSheet('Gale.m4b', TITLES).replace(/^REM.*/, ''));
  const { api, peer } = await computer(t, 'attic', folders);

  const [book] = await api.album('Gale', 1, 'm4a');
  const response = await fetch(`${peer.httpUrl}/api/songs/${book?.id}/audio`);
  t.ok(audio.equals(Buffer.from(await response.arrayBuffer())));
  t.same(
    (await api.get(`songs/${book?.id}`)).chapters,
    TITLES.map((title, i) => ({ startMs: i * 60_000, title })),
  );

  await writeFile(join(folders.music, 'Song.flac'), flac());
  await rm(join(folders.music, 'Gale.m4b'));
  await (await MusicApp.of(peer)).ask('startScan');
  const trashed = async () => (await api.get('trash')).songs.map(({ title, artist }: any) => `${artist}: ${title}`);
  t.same(...(await eventually(trashed, ['Edith Crane: Gale'])));
});

t.test("a track's id is read as the book and the track's start", async (t) => {
  const folders = await home(t);
  await writeFile(join(folders.music, 'rip.wav'), wav({ seconds: 240 }));
  await writeFile(join(folders.music, 'rip.cue'), bookSheet('rip.wav', TITLES));
  const { api, peer } = await computer(t, 'attic', folders);
  const app = await MusicApp.of(peer);

  const book = (await api.album('Gale', 1, 'wav'))[0]?.id as SongId;
  const tracks = TITLES.map((_, i) => cueTrackId(book, i + 1)) as [SongId, SongId, SongId, SongId];
  const place = async (): Promise<number | string | undefined> => {
    const { bookmarks, finished } = await api.get('bookmarks?profile=Anna');
    return finished.length > 0 ? 'finished' : bookmarks[0]?.positionMs;
  };
  const after = async (...places: object[]) => {
    await api.act('bookmarks', { places });
    return place();
  };
  const marked = (isFinished: boolean, songs: readonly SongId[]) =>
    after(...songs.map((song) => ({ song, positionMs: 0, isFinished })));

  await t.test('places and marks', async (t) => {
    t.equal(await after({ song: tracks[1], positionMs: 20_000 }), 80_000);
    t.has((await api.get('bookmarks?profile=Anna')).bookmarks[0], { cueTrack: { song: tracks[1], resumeMs: 20_000 } });
    t.same((await api.get('bookmarks?profile=Anna')).bookmarks[0].songIds, [book]);
    t.equal(await after({ song: tracks[0], positionMs: 30_000, at: 1 }), 80_000, 'an outdated report is ignored');

    t.equal(await marked(true, tracks), 'finished');
    t.equal(await marked(false, tracks), 80_000, 'the mark is taken back');
    t.equal(await after({ song: tracks[1], positionMs: 60_000 }), 120_000, 'the end of a track is no finish');
    t.equal(await marked(true, [tracks[0]]), 120_000);
    t.equal(await marked(true, [tracks[2]]), 180_000);
    t.equal(await after({ song: tracks[3], positionMs: 60_000 }), 'finished', 'but the end of the last one is');
    t.equal(await marked(false, [tracks[3]]), 180_000);
  });

  await t.test("a music app's bookmarks and queue", async (t) => {
    const [first, second, third] = tracks.map(toSubsonicSongId);
    await app.ask('createBookmark', { id: second, position: 25_000 });
    t.equal(await place(), 85_000);
    t.match((await app.ask('getSong', { id: second })).song, {
      title: 'Breeze',
      duration: 60,
      bookmarkPosition: 25_000,
    });

    await app.ask('deleteBookmark', { id: first });
    t.equal(await place(), 85_000, 'another track has no bookmark to delete');
    await app.ask('deleteBookmark', { id: second });
    t.equal(await place(), 60_000);
    await app.ask('createBookmark', { id: second, position: 58_000 });
    await app.ask('deleteBookmark', { id: second });
    t.equal(await place(), 120_000);

    await app.ask('savePlayQueue', { id: tracks.map(toSubsonicSongId), current: third, position: 15_000 });
    t.equal(await place(), 135_000);
    t.match((await app.ask('getPlayQueue')).playQueue, { current: toSubsonicSongId(book), position: 135_000 });
  });

  await t.test('queues, which playlists and alarms fill too', async (t) => {
    const queued = async (update: object) => {
      await api.post(QUEUE, { playing: false, ...update });
      const { songs, positionMs } = await api.get(QUEUE);
      return [songs, positionMs];
    };
    t.same(await queued({ songs: tracks }), [[book], 135_000], 'the book continues');
    t.same(await queued({ songs: tracks, index: 2 }), [[book], 135_000], 'and so does its current chapter');
    t.same(await queued({ songs: tracks, index: 1 }), [[book], 60_000]);
    t.same(await queued({ songs: tracks.slice(3) }), [[book], 180_000]);
    t.same(await queued({ songs: tracks, index: 1, positionMs: 30_000 }), [[book], 90_000]);
  });

  await t.test('a stream has only that track', async (t) => {
    const response = await app.send('stream', { id: toSubsonicSongId(tracks[1]) });
    const { samplesPerSecond, channels, bitsPerSample } = await api.get(`songs/${book}`);
    t.equal(
      Number(response.headers.get('content-length')),
      44 + (60 * samplesPerSecond * channels * bitsPerSample) / 8,
    );
    await response.body?.cancel();
  });

  await t.test("an edited title names a chapter, and the book's edits can be undone from either", async (t) => {
    const shown = async () => {
      const { title, year, chapters } = await api.get(`songs/${book}`);
      return [title, year, chapters[1].title];
    };
    await api.act('corrections', { songs: [tracks[1]], title: 'Gust', year: 1931 });
    t.same(...(await eventually(shown, ['Gale', 1931, 'Gust'])));
    await api.act('corrections/undo', { songs: [book] });
    t.same(...(await eventually(shown, ['Gale', 0, 'Gust'])));
    await api.act('corrections/undo', { songs: [tracks[1]] });
    t.same(...(await eventually(shown, ['Gale', 0, 'Breeze'])));
  });
});
