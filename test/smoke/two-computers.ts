// The program as users run it, on two computers: scan, search, play, like and restart.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { wav } from '../fixtures/audio.ts';
import { PROGRAM, run } from '../fixtures/command.ts';
import { eventually, Listener } from '../fixtures/clients/listener.ts';
import { startProgram } from '../fixtures/released.ts';
import { GROUP, type Home, home, networkOf, tags } from '../fixtures/whole-peer.ts';

t.test('two computers form one library, which outlives one of them and a restart of the other', async (t) => {
  const start = async (name: string, folders: Home) => {
    const network = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
    const peer = await startProgram(t, PROGRAM, [folders.music, '--data', folders.data, '--name', name, ...network]);
    return { ...peer, api: new Listener(peer.http, folders) };
  };
  const atticHome = await home(t);
  const hallHome = await home(t);
  const file = wav({ seconds: 1, frequency: 440, tags: tags('Lantern Street') });
  await writeFile(join(atticHome.music, 'lantern.wav'), file);
  await writeFile(join(hallHome.music, 'boats.wav'), wav({ seconds: 1, frequency: 330, tags: tags('Paper Boats') }));
  const attic = await start('attic', atticHome);
  let hall = await start('hall', hallHome);

  const found = async (words: string) => (await hall.api.get(`search?q=${words}`)).songs;
  const titles = async (words: string) => (await found(words)).map(({ title }: any) => title).sort();
  t.strictSame(...(await eventually(() => titles(''), ['Lantern Street', 'Paper Boats'])), 'both folders are shared');
  t.strictSame(await titles('lantern'), ['Lantern Street'], "a search finds the other computer's song");
  t.match(await run('search', 'lantern', '--data', hallHome.data), { code: 0, stdout: /Lantern Street/ });
  t.match(await (await fetch(hall.http)).text(), /<script[^>]* src=/, 'the web app is served');

  const [{ id }] = await found('lantern');
  const play = async (): Promise<Buffer> => {
    const output = join(hallHome.data, '..', 'played.wav');
    await rm(output, { force: true });
    t.match(await run('play', id, '--output', output, '--data', hallHome.data), { code: 0 });
    return readFile(output);
  };
  t.ok((await play()).equals(file), 'the song plays on the other computer');

  const likesOn = async ({ api }: typeof hall) =>
    (await api.get('stars?profile=Anna')).stars.map(({ song }: any) => song?.title);
  await attic.api.act('stars', { songs: [id], starred: true });
  t.strictSame(...(await eventually(() => likesOn(hall), ['Lantern Street'])), 'a like reaches the other computer');

  await eventually(async () => (await attic.api.get('status')).copies?.protected, 2);
  await attic.stop();
  await hall.stop();
  hall = await start('hall', hallHome);
  t.strictSame(...(await eventually(() => likesOn(hall), ['Lantern Street'])), 'the like survives a restart');
  t.ok((await play()).equals(file), 'the song plays from its copy while its computer is off');
});
