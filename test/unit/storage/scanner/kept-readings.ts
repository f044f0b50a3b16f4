// Files that music-metadata 13 reads differently from version 11, which releases up to 0.9 used.
import t from 'tap';
import type { Tags } from '../../../../lib/music/song.ts';
import { hasLapsed } from '../../../../storage/library/replaced-tags.ts';
import { id3v1, m4a } from '../../../fixtures/audio.ts';
import { asfFile, flacFile, id3File, scannerIn } from '../../../fixtures/music/tagged-files.ts';
import { fingerprintsOfNinth } from '../../../fixtures/parts/fingerprints.ts';

const scan = scannerIn(t.testdir({}));

function box(name: string, ...parts: readonly Buffer[]): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(4), Buffer.from(name, 'latin1'), ...parts]);
  bytes.writeUInt32BE(bytes.byteLength);
  return bytes;
}

/** Appends a box to the innermost of `parents`, and corrects their sizes. */
function withBox(file: Buffer, parents: readonly string[], child: Buffer): Buffer {
  const starts = parents.map((name) => file.indexOf(name) - 4);
  const end = Math.min(...starts.map((start) => start + file.readUInt32BE(start)));
  const grown = Buffer.concat([file.subarray(0, end), child, file.subarray(end)]);
  for (const start of starts) grown.writeUInt32BE(file.readUInt32BE(start) + child.byteLength, start);
  return grown;
}

/** An MP4 file with a title among its QuickTime tags. */
function withKeyedTitle(tags: { readonly title?: string }): Buffer {
  const item = box('\0\0\0\x01', box('data', Buffer.of(0, 0, 0, 1, 0, 0, 0, 0), Buffer.from('Keyed')));
  const keys = box('keys', Buffer.of(0, 0, 0, 0, 0, 0, 0, 1), box('mdta', Buffer.from('title')));
  return withBox(m4a({ tags, atoms: [item] }), ['moov', 'udta', 'meta'], keys);
}

/** An MP4 file whose sample entry declares two channels, whatever its AAC configuration says. */
function aacFile(channels: number): Buffer {
  const descriptor = (tag: number, ...body: readonly number[]): number[] => [tag, body.length, ...body];
  const config = descriptor(4, 0x40, 0x15, ...Buffer.alloc(11), ...descriptor(5, 0x12, channels << 3));
  const esds = box('esds', Buffer.of(0, 0, 0, 0, ...descriptor(3, 0, 1, 0, ...config)));

  const file = withBox(m4a(), ['moov', 'trak', 'mdia', 'minf', 'stbl', 'stsd', 'mp4a'], esds);
  file.writeUInt16BE(2, file.indexOf('mp4a') + 20);
  return file;
}

t.test('the edits in a backup of release 0.9 apply to files that are scanned for the first time', async (t) => {
  const staleTrack = id3v1({ title: 'Boats' }).fill(7, 126, 127);
  const files: [name: string, bytes: Buffer, asReleased: Partial<Tags>][] = [
    ['keyed.m4a', withKeyedTitle({}), { title: '' }],
    ['keyed-too.m4a', withKeyedTitle({ title: 'Boats' }), { title: 'Boats' }],
    ['list.flac', flacFile({ ARTIST: 'Cy', ALBUMARTISTS: ['Al', 'Bea'] }), { albumArtist: '' }],
    ['discogs.flac', flacFile({ DISCOGS_ALBUM_ARTISTS: ['Al', 'Bea'] }), { albumArtist: 'Al' }],
    ['lists.wma', asfFile({ ARTISTS: 'Al', 'WM/AlbumArtists': 'Bea' }), { artist: '', albumArtist: '' }],
    ['style-2.mp3', await id3File(2, { TCO: 'Jazz', 'TXX:STYLE': 'Bop' }), { genre: ['Jazz'] }],
    ['style-3.mp3', await id3File(3, { 'TXXX:STYLE': 'Pop/Rock' }), { genre: ['Pop', 'Rock'] }],
    ['track.mp3', Buffer.concat([await id3File(3, { TRCK: '3' }), staleTrack]), { track: 7 }],
  ];

  for (const [name, bytes, asReleased] of files) {
    const now = await scan(name, bytes);
    const before = { ...now, tags: { ...now.tags, ...asReleased } };
    for (const field of Object.keys(asReleased))
      t.notOk(hasLapsed(field, fingerprintsOfNinth(field, [before]), [now]), `the ${field} of ${name}`);
  }
});

t.test('AAC in MP4 has the channels of its configuration, unless it may be HE-AAC v2', async (t) => {
  t.match(await scan('surround.m4a', aacFile(6)), { codec: 'aac', details: { channels: 6 } });
  t.match(await scan('parametric.m4a', aacFile(1)), { codec: 'aac', details: { channels: 2 } });
  t.match(await scan('mono.m4a', m4a()), { codec: 'aac', details: { channels: 1 } });
});
