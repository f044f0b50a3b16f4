// A place and a queue that 0.10 wrote show as they did, and follow their book when its parts become one file.
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { toSubsonicSongId } from '../../../peer/http/subsonic/ids.ts';
import { m4a } from '../../fixtures/audio.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { releasedMissing, releasedProgram, startProgram, TENTH } from '../../fixtures/released.ts';
import { GROUP, home, networkOf } from '../../fixtures/whole-peer.ts';

const TITLES = ['Ebb', 'Slack', 'Flood'];
const TAGS = { artist: 'Ada Reed', album: 'The Weir' };
const QUEUE = `queues/Anna/${'5'.repeat(32)}`;

t.test(`a book that was begun on ${TENTH} continues in its M4B`, { skip: releasedMissing() }, async (t) => {
  const folders = await home(t);
  const network = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
  const start = async (program: string) => {
    const started = await startProgram(t, program, [folders.music, '--data', folders.data, ...network]);
    return { ...started, api: new Listener(started.http, folders) };
  };
  const folder = join(folders.music, 'Audiobooks', 'The Weir');
  await mkdir(folder, { recursive: true });
  for (const [i, title] of TITLES.entries()) {
    const audio = m4a({ seconds: 100, frequency: 300 + i, tags: { ...TAGS, title, track: i + 1 } });
    await writeFile(join(folder, `0${i + 1}.m4a`), audio);
  }

  const old = await start(releasedProgram(TENTH));
  const parts = (await old.api.album('The Weir', 3, 'm4a')).map(({ id }) => id as SongId);
  await old.api.act('bookmarks', { places: [{ song: parts[0], positionMs: 101_000 }] });
  await old.api.post(QUEUE, { songs: parts, index: 1, positionMs: 70_000, playing: false });
  const shown = await old.api.get('bookmarks?profile=Anna');
  t.match(shown, { bookmarks: [{ resumeMs: 70_000 }], finished: [{ songIds: [parts[0]] }] });
  await old.stop();

  const { api, http } = await start(PROGRAM);
  await api.album('The Weir', 3, 'm4a');
  t.same(await api.get('bookmarks?profile=Anna'), shown, 'the update changes nothing');

  const app = await MusicApp.at(http, api);
  await writeFile(join(folder, 'The Weir.m4b'), m4a({ seconds: 300, tags: { ...TAGS, title: 'The Weir' } }));
  for (const i of TITLES.keys()) await rm(join(folder, `0${i + 1}.m4a`));
  t.has(await app.ask('startScan'), { status: 'ok' });

  const seconds = (ms: number): number => Math.round(ms / 1_000);
  const inApp = async () => {
    const { bookmark = [] } = (await app.ask('getBookmarks')).bookmarks;
    return bookmark.map(({ entry, position }: any) => [entry.title, seconds(position)]);
  };
  const queued = async () => {
    const { songs, song, positionMs } = await api.get(QUEUE);
    return [songs.length, song?.title, seconds(positionMs)];
  };
  t.same(...(await eventually(inApp, [['The Weir', 170]])));
  t.same(await queued(), [1, 'The Weir', 170]);

  await app.ask('createBookmark', { id: toSubsonicSongId(parts[2]!), position: 20_000 });
  t.same(await inApp(), [['The Weir', 220]], 'a music app still has the parts');
  await api.act('bookmarks', { places: [{ song: parts[2], positionMs: 50_000, at: Date.now() }], sentAt: Date.now() });
  t.same(await queued(), [1, 'The Weir', 250], 'and so does a phone');
});
