// DSF and Matroska songs and word-timed lyrics, as a music app gets them from a computer that doesn't have the files.
import { execFileSync, spawnSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { flac, wav } from '../../fixtures/audio.ts';
import { dsf, matroska } from '../../fixtures/music/dsf-matroska.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, tags } from '../../fixtures/whole-peer.ts';

const bodyOf = async (response: Response): Promise<Buffer> => Buffer.from(await response.arrayBuffer());

t.test('DSF, MKA and WebM songs arrive intact, with their content type and cover', async (t) => {
  const cover = (fill: number): Buffer => Buffer.concat([Buffer.from('ffd8ffe0', 'hex'), Buffer.alloc(500, fill)]);
  const pictures = (fill: number) => ({ 'cover.jpg': cover(fill) });
  const files = [
    ['dsf', 'audio/x-dsf', dsf({ tags: { title: 'dsf', cover: cover(0) } })],
    ['mka', 'audio/x-matroska', matroska({ title: 'mka', pictures: pictures(1), tagsLast: true })],
    ['webm', 'audio/webm', matroska({ title: 'webm', pictures: pictures(2), docType: 'webm', seed: 1 })],
  ] as const;
  const owner = await home(t);
  for (const [suffix, , bytes] of files) await writeFile(join(owner.music, `song.${suffix}`), bytes);
  await settledPeer(t, owner, { name: 'a' });
  const app = await MusicApp.of(await settledPeer(t, await home(t), { name: 'b' }));
  const songs = await app.songs(files.length);
  for (const [index, [suffix, contentType, bytes]] of files.entries()) {
    const song = songs.find(({ title }) => title === suffix);
    t.has(song, { suffix, contentType });
    const response = await app.send('stream', { id: song.id });
    t.equal(response.headers.get('content-type'), contentType);
    t.ok((await bodyOf(response)).equals(bytes));
    t.ok((await bodyOf(await app.send('getCoverArt', { id: song.id }))).equals(cover(index)));
  }
});

const noFfmpeg = spawnSync('ffmpeg', ['-version']).error !== undefined && 'ffmpeg is not installed';

t.test('they are transcoded into the format that an app asks for', { skip: noFfmpeg }, async (t) => {
  const owner = await home(t);
  await writeFile(join(owner.music, 'one.dsf'), dsf());
  for (const [name, codec] of Object.entries({ 'two.mka': 'flac', 'three.webm': 'libopus' }))
    execFileSync('ffmpeg', ['-v', 'error', '-i', '-', '-c:a', codec, join(owner.music, name)], { input: wav() });
  const app = await MusicApp.of(await settledPeer(t, owner));
  for (const { id, suffix } of await app.songs(3)) {
    for (const [format, demuxer] of Object.entries({ mp3: 'mp3', opus: 'ogg' })) {
      const input = await bodyOf(await app.send('stream', { id, format }));
      const decode = ['-v', 'error', '-f', demuxer, '-i', '-', '-ac', '1', '-ar', '8000', '-f', 'u8', '-'];
      const seconds = execFileSync('ffmpeg', decode, { input }).byteLength / 8_000;
      t.ok(Math.abs(seconds - 1) < 0.1, `${suffix} as ${format} lasts ${seconds} s`);
    }
  }
});

t.test('word timing is in the lyrics API, and goes to the music apps that ask for it', async (t) => {
  const owner = await home(t);
  await writeFile(join(owner.music, 'a.flac'), flac({ tags: tags('Words') }));
  const lrc = ['[00:00.10]plain', '[00:01.00]<00:01.00>über <00:01.40>all<00:02.20>', '[00:03.00]la <00:03.50>lo'];
  await writeFile(join(owner.music, 'a.lrc'), [...lrc, '[00:05.00]last'].join('\n'));
  await settledPeer(t, owner, { name: 'a' });
  const peer = await settledPeer(t, await home(t), { name: 'b' });
  const app = await MusicApp.of(peer);
  const [{ id }] = await app.songs(1);
  const { songs } = await peer.core.songs.search('Words', { limit: 1, offset: 0 });
  const { lines } = (await (await fetch(`${peer.httpUrl}/api/songs/${songs[0]?.id}/lyrics`)).json()) as any;
  t.strictSame(lines[1].words, [
    { startMs: 1_000, text: 'über ' },
    { startMs: 1_400, endMs: 2_200, text: 'all' },
  ]);

  const lyrics = async (enhanced?: boolean) =>
    (await app.ask('getLyricsBySongId', { id, enhanced })).lyricsList.structuredLyrics[0];
  const plain = await lyrics();
  t.notOk('kind' in plain || 'cueLine' in plain);
  const withEnds = [
    { start: 1_000, end: 1_400, byteStart: 0, byteEnd: 5, value: 'über ' },
    { start: 1_400, end: 2_200, byteStart: 6, byteEnd: 8, value: 'all' },
  ];
  const withoutEnds = [
    { start: 3_000, byteStart: 0, byteEnd: 2, value: 'la ' },
    { start: 3_500, byteStart: 3, byteEnd: 4, value: 'lo' },
  ];
  t.strictSame(await lyrics(true), {
    ...plain,
    kind: 'main',
    cueLine: [
      { index: 1, start: 1_000, end: 2_200, value: 'über all', cue: withEnds },
      { index: 2, start: 3_000, end: 5_000, value: 'la lo', cue: withoutEnds },
    ],
  });
  t.match(
    await (await app.send('getLyricsBySongId', { id, enhanced: true, f: 'xml' })).text(),
    '<cueLine index="2" start="3000" end="5000" value="la lo"><cue start="3000" byteStart="0" byteEnd="2">la </cue>',
  );
});
