// Places in books survive the update from 0.10, and pass in both directions while a 0.10 computer stays in the house.
import t from 'tap';
import type { DeviceJson, QueueJson, WholeQueueJson } from '../../../lib/api/playback.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { mpvMissing, PlaybackProgram, QUEUE_PATH } from '../../fixtures/houses/playback-program.ts';
import { TENTH, releasedMissing, releasedProgram } from '../../fixtures/released.ts';
import { networkOf } from '../../fixtures/whole-peer.ts';

/** Every eighth file belongs to the same album. */
const isInBook = (_: unknown, i: number): boolean => i % 8 === 0;
const songSeconds = Array.from({ length: 17 }, (_, i) => (isInBook(_, i) ? 100 : 0.1));

t.test(`a book passes between ${TENTH} and this version`, { skip: mpvMissing || releasedMissing() }, async (t) => {
  const shared = { network: networkOf(t), songSeconds, genre: 'Audiobook', program: releasedProgram(TENTH) };
  const [old, outdated] = await Promise.all([
    PlaybackProgram.start(t, { ...shared, name: 'old', isSpeaker: true }),
    PlaybackProgram.start(t, { ...shared, name: 'updated' }),
  ]);
  const [songs] = await Promise.all([old.songs(), outdated.songs()]);
  const book = songs.filter(isInBook);

  /** The file of the book and the position, rounded down to twenty seconds. */
  const spot = (song: string | undefined, positionMs: number): string =>
    `file ${book.indexOf(song ?? '')} at ${20 * Math.floor(positionMs / 20_000)}`;
  const marksOn = (computer: PlaybackProgram) => computer.get<any>('/api/bookmarks?profile=Nora');
  const hasPlace = async (computer: PlaybackProgram, expected: string): Promise<void> => {
    const read = async (): Promise<string> => {
      const [latest] = (await marksOn(computer)).bookmarks;
      return spot(latest?.songIds[0], latest?.resumeMs);
    };
    t.same(...(await eventually(read, expected)));
  };
  const queueOn = async (computer: PlaybackProgram): Promise<string> => {
    const { song, positionMs, playing } = await computer.get<QueueJson>(QUEUE_PATH);
    return `${playing ? 'playing' : 'paused in'} ${spot(song?.id, positionMs)}`;
  };
  const listen = async (remote: PlaybackProgram, device: string, index: number, positionMs: number): Promise<void> => {
    await remote.update({ songs: book, index, positionMs, playing: true, devices: [device] });
    await remote.queueWhen('the speaker has reported', ({ renewedAtMs }) => typeof renewedAtMs === 'number');
    await remote.update({ playing: false });
  };

  const oldSpeaker = await outdated.speaker();
  await outdated.post('/api/bookmarks', { profile: 'Nora', places: [{ song: book[0], positionMs: 100_000 }] });
  await listen(outdated, oldSpeaker, 1, 20_000);
  await hasPlace(outdated, 'file 1 at 20');
  await outdated.process.stop();

  const current = await outdated.restart({ program: PROGRAM, isSpeaker: true });
  await current.songs();
  const devicesOn = async (computer: PlaybackProgram) => await computer.get<DeviceJson[]>('/api/devices');
  for (const computer of [current, old]) await eventually(async () => (await devicesOn(computer)).length, 2);
  const speaker = (await devicesOn(current)).find(({ id }) => id !== oldSpeaker)?.id as string;
  t.equal(await queueOn(current), 'paused in file 1 at 20', 'the paused queue is still there');
  t.match((await marksOn(current)).finished, [{ songIds: [book[0]] }], 'and so is the finish');
  await current.update({ songs: book, playing: true, devices: [speaker] });
  t.equal(await queueOn(current), 'playing file 1 at 20', 'a new list continues at the old place');

  await listen(current, speaker, 2, 40_000);
  await hasPlace(old, 'file 2 at 40');
  t.same(...(await eventually(() => queueOn(old), 'paused in file 2 at 40')));

  await listen(old, oldSpeaker, 1, 60_000);
  await hasPlace(current, 'file 1 at 60');

  await listen(old, speaker, 2, 20_000);
  await hasPlace(old, 'file 2 at 20');

  await listen(current, oldSpeaker, 1, 40_000);
  await hasPlace(current, 'file 1 at 40');

  await current.update({ insert: { songs: [songs[1]], place: 'next' }, sleep: { afterChapter: true } });
  const edited = { entries: [{}, {}, { isPicked: true }], sleep: { afterChapter: true } };
  t.match(await current.get(`${QUEUE_PATH}/entries`), edited);
  const seenByOld = async () => {
    const queue = await old.get<WholeQueueJson>(QUEUE_PATH);
    return [queue.songs, queue.sleep?.atMs];
  };
  t.same(...(await eventually(seenByOld, [book.toSpliced(2, 0, songs[1] as string), null])));

  const { song } = await old.get<QueueJson>(QUEUE_PATH);
  const isFinishedOn = async (computer: PlaybackProgram): Promise<boolean> => {
    const { albums } = await computer.get<any>('/api/albums?books=only&progressOf=Nora');
    return albums.find(({ id }: any) => id === song?.albumId).leftMs === 0;
  };
  for (const isFinished of [true, false]) {
    const places = book.slice(1).map((id) => ({ song: id, positionMs: 0, isFinished }));
    await current.post('/api/bookmarks', { profile: 'Nora', places });
    for (const computer of [current, old]) t.same(...(await eventually(() => isFinishedOn(computer), isFinished)));
  }
  await hasPlace(old, 'file 1 at 40');
});
