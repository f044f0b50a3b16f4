// Pins and alarms that release 0.10 has written, and alarms that it edits in a house that is partly updated.
import t from 'tap';
import { filesOf } from '../../fixtures/collections/books.ts';
import { song } from '../../fixtures/collections/files.ts';
import { computer } from '../../fixtures/computer.ts';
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
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { releasedMissing, TENTH } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';

const options = { skip: releasedMissing() };

t.test('pins and alarms show what they showed, but one stray song no longer passes them on', options, async (t) => {
  const twoDiscs = [albumIn('Ebb', { ALBUM: 'Sea' }), albumIn('Flood', { ALBUM: 'Sea', DISCNUMBER: 2 })];
  const old = await releasedComputer(
    t,
    TENTH,
    await filesOf(...['Dunes', 'Reeds', 'Tides', 'Moss'].map((folder) => albumIn(folder)), ...twoDiscs),
  );
  await settled(old.api);
  for (const folder of ['Dunes', 'Reeds', 'Ebb']) await keep(old.api, folder);
  await change(old, [...albumIn('Reeds', { ALBUM: 'Rushes' }), ...albumIn('Ebb'), ...albumIn('Flood')]);
  const pins = await old.api.get('pins/collections');
  const alarms = await alarmsOn(old.api);

  const { downloaded } = await keep(old.api, 'Tides');
  const stray = song('Tides/3.flac', { TITLE: 'Tides Snipe', ARTIST: 'Ida Marsh', ALBUM: 'Moss', TRACKNUMBER: 4 });
  await change(old, [stray], ['Tides/1.flac', 'Tides/2.flac']);
  t.same(await pinned(old.api), ['Dunes', 'Ebb', 'Flood', 'Moss', 'Reeds']);
  await old.stop();

  const desk = await computer(t, 'desk', old);
  const byId = (a: any, b: any): number => a.id.localeCompare(b.id);
  t.same((await desk.api.get('pins/collections')).sort(byId), pins.sort(byId));
  t.same(
    (await alarmsOn(desk.api)).filter(({ musicName }) => musicName !== null),
    alarms,
  );
  t.same(await downloaded(desk.api), []);

  for (const folder of ['Reeds', 'Ebb']) await setPinned(desk.api, await idOf(desk.api, folder), false);
  t.same(await pinned(desk.api), ['Dunes', 'Flood']);
});

t.test('an alarm keeps its songs when 0.10 edits it, unless that chooses other music', options, async (t) => {
  const old = await releasedComputer(t, TENTH, {});
  const desk = await computer(t, 'desk');
  await change(desk, [...albumIn('Reeds'), ...albumIn('Tides'), ...albumIn('Dunes')]);
  const { alarm: id, kept } = await keep(desk.api, 'Reeds');
  await settled(desk, old.api);
  t.same(await wakesWith(old.api), ['Reeds']);

  const [{ music }] = await alarmsOn(old.api);
  await old.api.act('alarms', { ...ALARM, id, music, volume: 10 });
  await change(desk, [...albumIn('Reeds', { ALBUM: 'Tides' }), ...albumIn('Tides', { ALBUM: 'Reeds' })]);
  await settled(desk, old.api);
  t.match(await alarmsOn(desk.api), [{ volume: 10 }]);
  t.same(await kept(), all('Reeds'));

  await old.api.act('alarms', { ...ALARM, id, music: `album:${await idOf(old.api, 'Dunes')}` });
  await settled(desk, old.api);
  t.same(await wakesWith(desk.api), ['Dunes']);
});
