// Chapters as ffmpeg writes them.
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import t from 'tap';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { MARKS } from '../../../fixtures/music/chapters.ts';

const skip = spawnSync('ffmpeg', ['-version']).error !== undefined && 'ffmpeg is not installed';

t.test('an audiobook or a mix is one song with its three chapters', { skip }, async (t) => {
  const folder = t.testdir({});
  const sections = MARKS.map(
    ({ startMs, title }) => `[CHAPTER]\nTIMEBASE=1/1000\nSTART=${startMs}\nEND=${startMs + 60_000}\ntitle=${title}\n`,
  );
  const common = '-v error -f lavfi -i anullsrc=r=8000:cl=mono:d=180 -f ffmetadata -i - -map 0 -map_chapters 1';
  const files = {
    'Book.m4b': [],
    'Apple.m4b': ['-movflags', 'disable_chpl'],
    'Mix.mp3': [],
    'Mix.opus': [],
    'Mix.mka': ['-c:a', 'flac'],
  };
  for (const [name, options] of Object.entries(files)) {
    const path = join(folder, name);
    execFileSync('ffmpeg', [...common.split(' '), ...options, path], { input: `;FFMETADATA1\n${sections.join('')}` });
    const { description, cue } = await scanFile(path);
    t.strictSame([description.details.chapters, cue], [MARKS, undefined], name);
  }
});
