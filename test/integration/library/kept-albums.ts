// Pins, alarms and downloads stay with their album's music when its id changes, or passes to other music.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import t, { type Test } from 'tap';
import { musicOf } from '../../../peer/features/alarms/music.ts';
import { albumOfAlarm } from '../../../peer/user-data/alarms/alarm-records.ts';
import { mp3 } from '../../fixtures/audio.ts';
import type { File } from '../../fixtures/collections/files.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import {
  ALARM,
  alarmsOn,
  albumIn,
  all,
  change,
  idOf,
  keep,
  pinned,
  setPinned,
  wakesWith,
} from '../../fixtures/houses/kept-albums.ts';
import { chapterFrames } from '../../fixtures/music/chapters.ts';
import { frame, latin1, tag } from '../../fixtures/music/id3v2-frames.ts';
import { settled } from '../../fixtures/settled.ts';

async function deskWith(t: Test, ...albums: File[][]): Promise<Computer> {
  const desk = await computer(t, 'desk');
  await change(desk, albums.flat());
  return desk;
}

async function backupRequest({ peer, data }: Computer, path: string, init: RequestInit = {}): Promise<ArrayBuffer> {
  const token = (await readFile(join(data, 'token'), 'utf8')).trim();
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/octet-stream' };
  const response = await fetch(`${peer.httpUrl}/api/${path}`, { ...init, headers });
  if (!response.ok) throw new Error(await response.text());
  return response.arrayBuffer();
}

const storedAlarm = ({ peer }: Computer) => peer.core.people(({ alarms }) => alarms.all()[0]!);

t.test('they follow an album that is renamed, and then replaced with FLACs', async (t) => {
  const desk = await deskWith(t, albumIn('Reeds', { ALBUM: 'Redes' }, 'mp3'));
  const { kept } = await keep(desk.api, 'Reeds');

  await change(desk, albumIn('Reeds', {}, 'mp3'));
  await change(desk, albumIn('Reeds'), ['Reeds/1.mp3', 'Reeds/2.mp3', 'Reeds/3.mp3']);
  t.same(await kept(), all('Reeds'));
});

t.test('they follow an album that is renamed, and then moved to another computer', async (t) => {
  const desk = await deskWith(t, albumIn('Reeds', { ALBUM: 'Redes' }));
  const { kept } = await keep(desk.api, 'Reeds');
  await change(desk, albumIn('Reeds'));

  const attic = await computer(t, 'attic');
  await change(attic, albumIn('Reeds'));
  await settled(desk, attic);
  await change(desk, [], ['Reeds']);
  await settled(desk, attic);
  t.same(await kept(), all('Reeds'));
});

t.test('they stay with a namesake whose year is corrected, and its old id unpins it', async (t) => {
  const selfTitled = (folder: string, DATE: number) => albumIn(folder, { ALBUM: 'Ida Marsh', DATE });
  const desk = await deskWith(t, selfTitled('Blue', 1994), selfTitled('Green', 2001));
  const { id, kept } = await keep(desk.api, 'Blue');

  await change(desk, selfTitled('Blue', 1995));
  t.not(await idOf(desk.api, 'Blue'), id);
  t.same(await kept(), all('Blue'));

  await setPinned(desk.api, id, false);
  t.same(await pinned(desk.api), []);
});

t.test('they do not move to a namesake in older files that joins the house', async (t) => {
  const selfTitled = (folder: string, DATE: number) => albumIn(folder, { ALBUM: 'Ida Marsh', DATE });
  const desk = await deskWith(t, selfTitled('Blue', 1994));
  const { id, kept } = await keep(desk.api, 'Blue');

  const attic = await computer(t, 'attic');
  await change(attic, selfTitled('Green', 2001), [], new Date('2010-01-01'));
  await settled(desk, attic);
  t.equal((await desk.api.get(`albums/${id}`)).album.year, 2001, 'the id alone leads to the namesake');
  t.same(await kept(), all('Blue'));

  await setPinned(desk.api, await idOf(desk.api, 'Green'), true);
  await setPinned(desk.api, id, false);
  t.same(await pinned(desk.api), ['Green'], 'a page that still has the id unpins what was pinned');
});

t.test('an album that gets the old name takes nothing over, and can be chosen itself', async (t) => {
  const desk = await deskWith(t, albumIn('Reeds'));
  const { id, alarm, kept } = await keep(desk.api, 'Reeds');

  await change(desk, albumIn('Reeds', { ALBUM: 'Rushes' }));
  await change(desk, albumIn('Tides', { ALBUM: 'Reeds' }));
  t.equal(await idOf(desk.api, 'Tides'), id);
  t.same(await kept(), all('Reeds'));
  await t.rejects(setPinned(desk.api, id, false), /NOT_FOUND/);

  t.match(await desk.run('pin', '--album', 'Reeds'), { stdout: /^Keeping a copy of .*Reeds/ });
  await desk.api.act('alarms', { ...ALARM, id: alarm, music: `album:${id}` });
  await desk.peer.stop();
  const { api, run } = await computer(t, 'desk', desk);
  t.same(await pinned(api), ['Reeds', 'Tides']);
  t.same(await wakesWith(api), ['Tides']);

  t.match(await run('unpin', '--album', 'Rushes'), { stdout: /^No longer keeping .*Rushes/ });
  t.same(await pinned(api), ['Tides']);
});

t.test('they stay with their music when two albums swap names, and through edits of the alarm', async (t) => {
  const desk = await deskWith(t, albumIn('Reeds'), albumIn('Tides'));
  const { alarm, kept } = await keep(desk.api, 'Reeds');

  await change(desk, [...albumIn('Reeds', { ALBUM: 'Tides' }), ...albumIn('Tides', { ALBUM: 'Reeds' })]);
  t.same(await kept(), all('Reeds'));

  await desk.api.act('alarms', { ...ALARM, id: alarm, volume: 10 });
  t.same(await wakesWith(desk.api), ['Reeds'], 'without music');
  const [{ music }] = await alarmsOn(desk.api);
  await desk.api.act('alarms', { ...ALARM, id: alarm, music });
  t.same(await wakesWith(desk.api), ['Reeds'], 'with the music that was shown');
});

t.test('they do not spread from a book to its sequel with the same album tag', async (t) => {
  const book = (title: string, frequency: number): File[] => {
    const texts = Object.entries({ TIT2: title, TPE1: 'Ona Quill', TALB: 'Saga', TCON: 'Audiobook' });
    const chapters = ['One', 'Two'].map((name, i) => ({ title: name, startMs: 1_000 * i }));
    const tags = tag(3, [...texts.map(([id, text]) => frame(3, id, latin1(text))), ...chapterFrames(3, chapters)]);
    return [[`${title}/book.mp3`, mp3({ seconds: 3, frequency }).then((audio) => Buffer.concat([tags, audio]))]];
  };
  const desk = await deskWith(t, book('Ebb', 300));
  const { kept } = await keep(desk.api, 'Ebb');

  await change(desk, book('Flood', 400));
  t.equal((await desk.api.get('albums')).total, 2);
  t.same(await kept(), all('Ebb'));
});

t.test("a deleted album's pin and alarm wait for it, although other music has its id", async (t) => {
  const desk = await deskWith(t, albumIn('Reeds'), albumIn('Dunes'));
  const { id, songs, kept } = await keep(desk.api, 'Reeds');

  await change(desk, albumIn('Tides', { ALBUM: 'Reeds', DATE: 2001 }));
  await change(desk, [], ['Reeds']);
  t.same(await kept(), all());
  t.same(await desk.api.post('albums/find', { id, songs }), { found: [], isIdTaken: true });
  t.match(await alarmsOn(desk.api), [{ music: 'library', musicName: null }]);

  await setPinned(desk.api, id, true);
  await change(desk, albumIn('Reeds'));
  t.same(await kept(), { ...all('Reeds'), pins: ['Reeds', 'Tides'] });
});

t.test('unpinning one half of a split album keeps the other, and an edited alarm keeps both', async (t) => {
  const desk = await deskWith(t, albumIn('Reeds'), albumIn('Tides', { ALBUM: 'Reeds', DISCNUMBER: 2 }));
  const { alarm, kept } = await keep(desk.api, 'Reeds');

  await change(desk, [...albumIn('Reeds', { ALBUM: 'Rushes' }), ...albumIn('Tides')]);
  t.match(await kept(), { pins: ['Reeds', 'Tides'], downloads: ['Reeds', 'Tides'] });
  const [{ music }] = await alarmsOn(desk.api);
  await desk.api.act('alarms', { ...ALARM, id: alarm, music });
  t.equal((await musicOf(desk.peer.core, await storedAlarm(desk)))?.songs.length, 6);

  await setPinned(desk.api, await idOf(desk.api, 'Reeds'), false);
  await change(desk, [...albumIn('Reeds', { ALBUM: 'Tides' }), ...albumIn('Tides', { ALBUM: 'Rushes' })]);
  t.same(await pinned(desk.api), ['Tides']);
});

t.test('a download stays with its album when an earlier one with the same audio arrives', async (t) => {
  const desk = await deskWith(t, albumIn('Reeds', { DATE: 2001 }));
  const { id, songs } = await keep(desk.api, 'Reeds');

  const copies = albumIn('Reeds', { ALBUM: 'Demos', DATE: 1990 }).map(([path, bytes]): File => [`Old ${path}`, bytes]);
  await change(desk, copies, [], new Date('2010-01-01'));
  t.equal((await desk.api.get(`songs/${songs[0]}`)).album, 'Demos', 'the ids have passed on');
  t.match(await desk.api.post('albums/find', { id, songs }), { found: { length: 1, 0: { album: { id } } } });
});

t.test('a restored alarm finds its album in a house that never knew its earlier names', async (t) => {
  let backup = new ArrayBuffer();
  await t.test('the old house', async (t) => {
    const desk = await deskWith(t, albumIn('Reeds', { ALBUM: 'Redes' }));
    await keep(desk.api, 'Reeds');
    await change(desk, albumIn('Reeds'));
    backup = await backupRequest(desk, 'backup');
  });

  const houses = {
    'with other files': albumIn('Reeds', {}, 'mp3'),
    'where another album has its name': [
      ...albumIn('Reeds', { ALBUM: 'Rushes' }),
      ...albumIn('Tides', { ALBUM: 'Reeds' }),
    ],
  };
  for (const [name, files] of Object.entries(houses))
    await t.test(name, async (t) => {
      const desk = await deskWith(t, files);
      await backupRequest(desk, 'backup/upload', { method: 'POST', body: backup });
      await settled(desk);
      t.same(await wakesWith(desk.api), ['Reeds']);
    });
});

t.test("an alarm's songs are only in its own record, and leave it with the album", async (t) => {
  const desk = await deskWith(t, albumIn('Reeds'));
  const { alarm } = await keep(desk.api, 'Reeds');
  await desk.api.post('alarms', { ...ALARM, profile: 'Ben' });
  const songs = albumOfAlarm(await storedAlarm(desk))?.witnesses?.songs ?? [];
  const namesSongs = (text: string): boolean => songs.some((id) => text.includes(id));
  const backup = async (name: string) =>
    gunzipSync(await backupRequest(desk, `backup/profile?profile=${name}`)).toString();

  t.equal(songs.length, 3);
  t.ok(namesSongs(await backup('Anna')));
  t.notOk(namesSongs(await backup('Ben')));
  for (const path of ['alarms?profile=Anna', 'pins/collections', 'log'])
    t.notOk(namesSongs(JSON.stringify(await desk.api.get(path))), path);

  await desk.api.act('alarms', { ...ALARM, id: alarm, music: 'library' });
  t.same((await storedAlarm(desk)).rest, [null]);
});
