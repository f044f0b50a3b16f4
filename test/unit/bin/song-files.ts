// The lines that `search --files` prints below a song.
import t from 'tap';
import { fileLines, type LocatedSong } from '../../../bin/output/song-files.ts';

t.test('a copy is told from an original, even on a computer that has another format', async (t) => {
  const computers = ['attic', 'hall'].map((id) => ({
    id,
    name: id,
    online: id === 'hall',
    forgotten: false,
    files: 1,
  }));
  const originals = [
    { encoding: 'best', codec: 'flac', computer: 'attic', computerName: 'attic', online: false, isCueImage: true },
    { encoding: 'other', codec: 'mp3', computer: 'hall', computerName: 'hall', online: true, location: 'A/b\nc.mp3' },
  ].map((file) => ({ ...file, sizeBytes: 2_500_000 }));
  const song = { id: 'best', codec: 'wav', sourceCodec: 'flac', providers: ['attic', 'hall'], originals };

  t.same(fileLines(song as unknown as LocatedSong, computers), [
    '  FLAC with a cue sheet, 2.5 MB, on attic (offline)',
    '  MP3, 2.5 MB, on hall: A/b c.mp3',
    '  FLAC, a copy on hall',
  ]);
});
