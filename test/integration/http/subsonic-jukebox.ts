// Music apps as remote controls for the loudspeakers of the house.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { contentId, type DeviceId } from '../../../lib/ids.ts';
import { wav } from '../../fixtures/audio.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { ListedSpeaker } from '../../fixtures/speakers/listed-speaker.ts';
import { MusicApp, type Values } from '../../fixtures/clients/music-app.ts';
import { home } from '../../fixtures/whole-peer.ts';

const SONGS = ['a', 'b', 'c', 'd'];
const KITCHEN = contentId<DeviceId>('kitchen');

t.test('an app controls the music of a loudspeaker', async (t) => {
  const folders = await home(t);
  for (const [i, name] of SONGS.entries())
    await writeFile(join(folders.music, `${name}.wav`), wav({ frequency: 300 + i, seconds: 30 }));
  const peer = await settledPeer(t, folders);
  const app = await MusicApp.of(peer);
  const songs = await app.songs(SONGS.length);
  const ids = (letters: string): string[] =>
    [...letters].map((letter) => songs.find((one: any) => one.title === letter).id);
  const control = (action: string, values: Values = {}): Promise<any> =>
    app.ask('jukeboxControl', { action, ...values });
  const { error } = await control('get');
  t.match(error.message, /start --speaker/, 'without a loudspeaker an app learns how to get one');
  const tv = new ListedSpeaker(peer, 'TV');
  t.ok((await control('setGain', { gain: '1' })).error, 'a network speaker that nobody has chosen is not the jukebox');
  await peer.core.remote.change({ who: profileNamed('Anna'), device: tv.id }, { songs: [], devices: [tv.id] });
  t.match((await control('setGain', { gain: '0.3' })).jukeboxStatus, { gain: 0.3 });
  t.same(tv.volumes, [30]);
  tv.unplug();

  peer.core.house.devices.open({ id: KITCHEN, type: 'speaker', person: '', isHere: true });
  const shown = async (): Promise<unknown[]> => {
    const { entry, currentIndex, playing } = (await control('get')).jukeboxPlaylist;
    return [entry.map(({ title }: any) => title).join(''), currentIndex, playing];
  };
  t.same(await shown(), ['', -1, false]);
  await control('set', { id: ids('abc') });
  t.same(await shown(), ['abc', 0, false], 'songs wait for a start');
  await control('start');
  const [queue] = await peer.core.remote.queues();
  t.match(queue, { person: 'Anna', devices: [KITCHEN], place: { playing: true, index: 0 } });
  t.match((await app.ask('getNowPlaying')).nowPlaying.entry, [{ title: 'a', username: 'Anna', playerName: 'speaker' }]);
  await control('add', { id: ids('d') });
  t.match((await control('skip', { index: 2, offset: 10 })).jukeboxStatus, {
    currentIndex: 2,
    playing: true,
    position: 10,
  });
  await control('remove', { index: 0 });
  t.same(await shown(), ['bcd', 1, true], 'the song that plays goes on');
  await control('shuffle');
  const [mixed, current] = await shown();
  t.same([(mixed as string)[0], current, [...(mixed as string)].sort().join('')], ['c', 0, 'bcd']);
  t.match((await control('setGain', { gain: '0.4' })).jukeboxStatus, { gain: 0.4 });
  t.equal((await peer.core.people(({ devices }) => devices.get(KITCHEN))).volume, 40);
  t.match((await control('stop')).jukeboxStatus, { playing: false, currentIndex: 0 });
  await control('clear');
  t.same(await shown(), ['', -1, false]);
  // An app knows one jukebox: the loudspeaker of its person, else the one of its machine.
  const attic = contentId<DeviceId>('attic');
  peer.core.house.devices.open({ id: attic, type: 'speaker', person: '', isHere: true });
  await peer.core.remote.change({ who: profileNamed('Anna'), device: attic }, { songs: [], devices: [attic] });
  await control('set', { id: ids('a') });
  const queues = await peer.core.remote.queues();
  t.match(
    queues.filter(({ queue }) => queue.songs.length > 0),
    [{ devices: [attic] }],
  );
  for (const wrong of [{ action: 'explode' }, { action: 'skip', index: 9 }, { action: 'setGain', gain: 7 }])
    t.match(await app.ask('jukeboxControl', wrong), { status: 'failed' }, JSON.stringify(wrong));
});
