// Rips that release 0.9 really scanned, and listed wrongly, are corrected by an update. Their ids and user data stay.
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { otherSongsIdOf } from '../../../storage/library/names.ts';
import { flac, id3v1, mp3 } from '../../fixtures/audio.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import { computer } from '../../fixtures/computer.ts';
import { cueSheet, cueTrack } from '../../fixtures/music/cue.ts';
import { flacFile, id3File } from '../../fixtures/music/tagged-files.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { NINTH, releasedMissing } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';

const ESTUARY = 'Songs from the Far Side of the Estuary';
/** The position of the track number in an ID3v1 tag. */
const TRACK_AT = 126;

const sheetOf = (album: string, file: string, titles: readonly string[]): string =>
  cueSheet(file, titles).replace('Harbour', album);

const splitSheet = (titles: readonly string[]): string =>
  titles
    .flatMap((title, i) => [`FILE "Track0${i + 1}.wav" WAVE`, ...cueTrack(i + 1, title, '01 00:00:00')])
    .reduce((sheet, line) => `${sheet}\n${line}`, 'PERFORMER "Ada Reed"\nTITLE "Shore"');

async function rips(): Promise<Record<string, Buffer | string>> {
  let frequency = 200;
  const next = (): number => (frequency += 20);
  const image = (): Buffer => flac({ seconds: 3, frequency: next() });
  const files: Record<string, Buffer | string> = {
    'Marsh/Marsh.flac': image(),
    'Marsh/Old Name.cue': sheetOf('Marsh', 'Old Name.wav', ['Rush', 'Sedge']),
    'Walls/first.flac': image(),
    'Walls/first.cue': `REM DISC 1\n${sheetOf('Walls', 'first.flac', ['Cellar', 'Hall'])}`,
    'Walls/second.flac': image(),
    'Walls/second.cue': `REM DISC 2\n${sheetOf('Walls', 'second.flac', ['Roof', 'Chimney'])}`,
    'Rip/Track01.flac': flacFile({}, next()),
    'Rip/Track02.flac': flacFile({}, next()),
    'Rip/Shore.cue': splitSheet(['Gull', 'Tern']),
    'Estuary/1.mp3': await id3File(3, { TIT2: 'Mud', TPE1: 'Ada Reed', TALB: ESTUARY, TRCK: '1' }, next()),
    'Estuary/2.mp3': Buffer.concat([
      await mp3({ frequency: next() }),
      id3v1({ title: 'Salt', artist: 'Ada Reed', album: ESTUARY }).fill(2, TRACK_AT, TRACK_AT + 1),
    ]),
  };

  for (const [i, artist] of ['Al Fen', 'Bea Gorse', 'Cy Holt'].entries()) {
    const number = String(i + 1);
    const frames = { TIT2: `Late ${number}`, TPE1: artist, TALB: 'Late Mix', TRCK: number };
    files[`Late/${number}.mp3`] = await id3File(3, { ...frames, 'TXXX:ALBUM ARTIST': 'Dee Jay' }, next());
    for (const album of ['Early', 'Noon']) {
      const tags = { TITLE: `${album} ${number}`, ARTIST: artist, ALBUM: `${album} Mix`, TRACKNUMBER: number };
      files[`${album}/${number}.flac`] = flacFile({ ...tags, ALBUM_ARTIST: 'Dee Jay' }, next());
    }
  }
  return files;
}

async function albumsOn(api: Listener): Promise<string[]> {
  const { albums } = await api.get('albums?order=name');
  const pages = await Promise.all(albums.map(({ id }: any) => api.get(`albums/${id}`).catch(() => undefined)));
  return pages.map(
    (page) => `${page?.album.artist}: ${page?.album.name}: ${page?.tracks.map((song: any) => song.title)}`,
  );
}

const CORRECTED = [
  'Dee Jay: Dawn Mix: Early 1,Early 2,Early 3',
  'Dee Jay: Late Mix: Late 1,Late 2,Late 3',
  'Nora Feld: Marsh: Rush,Sedge',
  'DJ Jay: Noon Mix: Noon 1,Noon 2,Noon 3',
  'Ada Reed: Shore: Gull,Arctic Tern',
  `Ada Reed: ${ESTUARY}: Mud,Salt`,
  'Nora Feld: Walls: Cellar,Hall,Roof,Chimney',
];

t.test('an update from 0.9 corrects rips, and keeps ids, likes and edits', { skip: releasedMissing() }, async (t) => {
  const old = await releasedComputer(t, NINTH, await rips());
  const oldSongs = async (): Promise<any[]> => (await old.api.get('songs')).songs;
  await eventually(async () => (await oldSongs()).length, 18);
  const scanned = await oldSongs();
  const idsOf = (start: string): string[] => scanned.filter(({ title }) => title.startsWith(start)).map(({ id }) => id);

  const [image] = idsOf('Marsh');
  await old.api.act('stars', { songs: [image], starred: true });
  const playlist = await old.api.act('playlists', { name: 'Walk', songs: [image] });
  await old.api.act('corrections', { songs: idsOf('Track02'), title: 'Arctic Tern' });
  await old.api.act('corrections', { songs: idsOf('Early'), album: 'Dawn Mix' });
  await old.api.act('corrections', { songs: idsOf('Noon'), artist: 'DJ Jay' });
  await eventually(async () => (await albumsOn(old.api)).includes(CORRECTED[3] as string), true);
  const before = await oldSongs();
  const { artists } = await old.api.get('artists');
  await old.stop();

  const updated = await computer(t, 'laptop', old);
  const { api } = updated;
  t.same(...(await eventually(() => albumsOn(api), CORRECTED)));
  await settled(updated);

  for (const { id, title, albumId, artists: credited } of before) {
    t.equal((await api.get(`songs/${id}`)).id, id, `the id of ${title}`);
    const { tracks } = await api.get(`albums/${albumId ?? otherSongsIdOf(credited[0]?.id)}`);
    const isSame = (track: any): boolean => (id === image ? track.title === 'Rush' : track.id === id);
    t.ok(tracks.some(isSame), `the album id of ${title}`);
  }
  for (const { id, name } of artists) await t.resolves(api.get(`artists/${id}`), `the id of ${name}`);

  t.match((await api.get('stars?profile=Anna')).stars, [{ song: { id: image, durationMs: 3_000 } }]);
  t.match((await api.get(`playlists/${playlist.id}`)).items, [{ song: { id: image, durationMs: 3_000 } }]);
  t.same((await api.get('trash')).songs, []);

  const hasTitle = async (wanted: string): Promise<boolean> =>
    (await api.get('songs')).songs.some(({ title }: any) => title === wanted);
  const sheet = join(old.music, 'Rip/Shore.cue');
  await writeFile(sheet, splitSheet(['Skua', 'Tern']));
  t.same(...(await eventually(() => hasTitle('Skua'), true)));
  await rm(sheet);
  t.same(...(await eventually(() => hasTitle('Track01'), true)));
  await writeFile(sheet, splitSheet(['Gull', 'Tern']));
  t.same(...(await eventually(() => albumsOn(api), CORRECTED)));
});
