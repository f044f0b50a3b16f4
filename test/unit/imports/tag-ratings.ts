// The ratings that other players write into music files.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import NodeId3 from 'node-id3';
import t from 'tap';
import { readRating } from '../../../storage/scanner/ratings/tag-rating.ts';
import { mp3 } from '../../fixtures/audio.ts';
import { asfFile, flacFile, id3File, mp4File } from '../../fixtures/music/tagged-files.ts';
import { home } from '../../fixtures/whole-peer.ts';

t.test('each scale is converted to stars, and anything else counts as unrated', async (t) => {
  const path = join((await home(t)).music, 'song');
  const audio = await mp3();
  const popm = (rating: number): Buffer =>
    NodeId3.write({ title: 'Song', popularimeter: { email: 'player', rating, counter: 0 } }, audio);
  const cases: [string, Buffer, number | undefined][] = [
    ...[1, 64, 128, 196, 255].map((value, i): [string, Buffer, number] => [`POPM ${value}`, popm(value), i + 1]),
    ['POPM 0', popm(0), undefined],
    ['FMPS in ID3', await id3File(4, { 'TXXX:FMPS_Rating': '0.8' }), 4],
    ['FMPS', flacFile({ FMPS_RATING: '0.6' }), 3],
    ['FMPS 1', flacFile({ FMPS_RATING: '1' }), 5],
    ['stars', flacFile({ RATING: '1' }), 1],
    ['percent', flacFile({ RATING: '80' }), 4],
    ['Quod Libet', flacFile({ 'RATING:anna@example.org': '1.0' }), 5],
    ['MP4', mp4File({ rate: '60' }), 3],
    ['WMA', asfFile({ 'WM/SharedUserRating': '75' }), 4],
    ['zero', flacFile({ RATING: '0' }), undefined],
    ['out of range', flacFile({ RATING: '900', FMPS_RATING: '-1' }), undefined],
    ['a word', flacFile({ RATING: 'explicit' }), undefined],
    ['not audio', Buffer.from('hello'), undefined],
  ];
  for (const [name, file, expected] of cases) {
    await writeFile(path, file);
    t.equal(await readRating(path), expected, name);
  }
  t.equal(await readRating(`${path}.gone`), undefined);
});
