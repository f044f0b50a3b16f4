// Likes, playlist entries and spares follow a file that a real tagger edits, in every format that it can write.
// mutagen can't write Matroska or WebM, whose ids are tested in storage/scanner/dsf-and-matroska.ts.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import t from 'tap';
import { findProgram } from '../../../lib/programs.ts';
import { type Computer, computer, protectedSongs } from '../../fixtures/computer.ts';
import { dsf } from '../../fixtures/music/dsf-matroska.ts';
import { writeNoise } from '../../fixtures/music/images.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { taggerMissing, writeTags } from '../../fixtures/music/mutagen.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';
import { home, original, songsOf } from '../../fixtures/whole-peer.ts';

const run = promisify(execFile);
const JMAC = '/usr/share/java/jmac.jar';
/** It outgrows any padding, and an Ogg page. */
const COVER = 'picture '.repeat(10_000);

/** Each file has another length, so that no two have the same audio. */
type Writer = (path: string, samples: number) => Promise<unknown>;

const ffmpeg =
  (...options: string[]): Writer =>
  (path, samples) =>
    writeNoise(path, { samples, options });

const fromWav =
  (encode: (wav: string, path: string) => Promise<unknown>): Writer =>
  async (path, samples) => {
    const wav = join(temporaryFolder(t), 'source.wav');
    await ffmpeg('-bitexact')(wav, samples);
    await encode(wav, path);
  };

const FORMATS: Readonly<Record<string, Writer>> = {
  'MP3.mp3': ffmpeg(),
  'MP2.mp2': ffmpeg(),
  'AAC.aac': ffmpeg(),
  'MP4.m4a': ffmpeg(),
  'MP4 with its index first.m4a': ffmpeg('-movflags', '+faststart'),
  'MP4 in fragments.m4a': ffmpeg('-movflags', '+empty_moov', '-frag_duration', '200000'),
  'ALAC.m4a': ffmpeg('-c:a', 'alac'),
  'FLAC.flac': ffmpeg(),
  'Vorbis.ogg': ffmpeg('-c:a', 'libvorbis'),
  'Opus.opus': ffmpeg(),
  'Ogg FLAC.oga': ffmpeg('-c:a', 'flac'),
  'Speex.spx': ffmpeg('-c:a', 'libspeex', '-ar', '32000'),
  'WAV.wav': ffmpeg(),
  'AIFF.aiff': ffmpeg(),
  'WMA.wma': ffmpeg(),
  'WMA from a stream.wma': ffmpeg('-seekable', '0'),
  'APE.ape': fromWav((wav, path) => run('java', ['-jar', JMAC, 'c2', wav, path])),
  'WavPack.wv': ffmpeg('-sample_fmt', 's16p'),
  'Musepack.mpc': fromWav((wav, path) => run('mpcenc', ['--silent', wav, path])),
  'DSF.dsf': (path) => writeFile(path, dsf()),
};

const skip =
  taggerMissing ||
  (!(await findProgram('mpcenc')) && 'no mpcenc (apt-get install musepack-tools)') ||
  (!(existsSync(JMAC) && (await findProgram('java'))) &&
    'no APE encoder (apt-get install libjmac-java default-jre-headless)');

const describe = ({ song }: any): string => (song ? `${song.title}, ${song.album}, ${song.id}` : 'missing');

t.test('a new album and a cover keep the like, the playlist entry and the spare', { skip }, async (t) => {
  const folders = await home(t);
  const files = Object.keys(FORMATS).map((title) => ({ title, path: join(folders.music, title) }));
  await Promise.all(files.map(({ title, path }, i) => FORMATS[title]?.(path, 30_000 + 3_000 * i)));
  await writeTags(files.map((file) => ({ ...file, album: 'Misspeled' })));
  const laptop = await computer(t, 'laptop', folders);
  const nas = await computer(t, 'nas');
  await protectedSongs(nas, files.length);
  const before = await songsOf(nas.peer);
  const songs = before.map(({ id }) => id);
  await nas.api.act('stars', { songs, starred: true });
  const playlist = await nas.api.act('playlists', { name: 'Formats', songs });

  await writeTags(files.map((file) => ({ ...file, album: 'Fixed', cover: COVER })));
  const albumsOn = async ({ peer }: Computer) => (await songsOf(peer)).map(({ album, machines }) => [album, machines]);
  const copied = files.map(() => ['Fixed', 2]);
  const expected = before.map((song) => describe({ song: { ...song, album: 'Fixed' } })).sort();
  for (const each of [laptop, nas]) {
    await eventually(() => albumsOn(each), copied);
    const { stars } = await each.api.get('stars?profile=Anna');
    t.strictSame(stars.map(describe).sort(), expected, 'the likes');
    t.strictSame((await each.api.get(`playlists/${playlist.id}`)).items.map(describe).sort(), expected, 'the playlist');
    await eventually(async () => (await each.api.get('trash')).total, 0);
  }

  await protectedSongs(nas, files.length);
  await laptop.peer.stop();
  for (const { id, title } of before) {
    const retagged = await readFile(join(folders.music, title));
    t.ok(retagged.equals(await original(nas.peer, id)), `the spare of ${title} has the new tags`);
  }
});
