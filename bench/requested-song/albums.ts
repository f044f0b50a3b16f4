// A library of 1.2 GB: MP3s of 8 MB and FLACs of 32 MB, each with a cover that also lies in its folder.
import { execFileSync } from 'node:child_process';
import { mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { seededRandom } from '../../lib/random.ts';
import { flac, id3v2 } from '../../test/fixtures/audio.ts';
import { encodeFrames, type Music, randomExcerpts } from '../own-library/real-songs.ts';

const MP3_EXCERPTS = 325;
/** The fixture's frames take 43 kB for each second. */
const FLAC_SECONDS = 737;
const TRACK_WORDS = ['Amber', 'Birch', 'Cedar', 'Dune', 'Ember', 'Fjord', 'Grove', 'Heath', 'Inlet', 'Juniper'];
const OLDEST_SECONDS = Date.UTC(2020, 0) / 1_000;

export interface Album {
  readonly name: string;
  readonly format: 'mp3' | 'flac';
  readonly titles: readonly string[];
  /** False if only the tags say what the songs are. */
  readonly hasNamedPaths: boolean;
}

function album(name: string, format: Album['format'], { hasNamedPaths = true } = {}): Album {
  const words = TRACK_WORDS.slice(0, format === 'mp3' ? 10 : 5);
  // No title contains the album's name, so that a search for one doesn't find the other.
  const titles = words.map((word) => `${word} ${name.slice(0, 3)}ia`);
  return { name, format, titles, hasNamedPaths };
}

/** The oldest albums, which a scan reaches last. */
export const WAITING = {
  unnamed: album('Quarry', 'mp3', { hasNamedPaths: false }),
  mp3: album('Lighthouse', 'mp3'),
  otherMp3: album('Monsoon', 'mp3'),
  flac: album('Nocturnes', 'flac'),
};

const OLDEST_FIRST = [
  ...Object.values(WAITING),
  ...['Orchard', 'Postcards'].map((name) => album(name, 'flac')),
  ...['Railways', 'Satellites', 'Tundra', 'Voyages', 'Windmills', 'Zeppelin'].map((name) => album(name, 'mp3')),
];

function encodeCover(): Buffer {
  const source = ['-f', 'lavfi', '-i', 'testsrc2=size=800x800,noise=alls=20'];
  return execFileSync('ffmpeg', ['-v', 'error', ...source, '-frames:v', '1', '-q:v', '4', '-f', 'mjpeg', 'pipe:1']);
}

export function writeAlbums(folder: string): Music {
  const frames = encodeFrames();
  const cover = encodeCover();
  const paths: string[] = [];
  let bytes = 0;

  const write = (path: string, content: Buffer): void => {
    const time = OLDEST_SECONDS + paths.length;
    writeFileSync(path, content);
    utimesSync(path, time, time);
    bytes += content.length;
  };

  for (const { name, format, titles, hasNamedPaths } of OLDEST_FIRST) {
    const artist = 'Nora Feld';
    const albumFolder = hasNamedPaths ? join(folder, artist, name) : join(folder, 'Unsorted', 'New folder');
    mkdirSync(albumFolder, { recursive: true });
    write(join(albumFolder, 'cover.jpg'), cover);

    for (const [i, title] of titles.entries()) {
      const tags = { title, artist, album: name, track: i + 1, cover };
      const seed = paths.length + 1;
      const song =
        format === 'mp3'
          ? Buffer.concat([id3v2(tags), ...randomExcerpts(frames, seededRandom(seed), MP3_EXCERPTS)])
          : flac({ seconds: FLAC_SECONDS, frequency: 10 * seed, tags });

      const path = join(albumFolder, `${String(i + 1).padStart(2, '0')} ${hasNamedPaths ? title : 'Track'}.${format}`);
      write(path, song);
      paths.push(path);
    }
  }

  // Otherwise the kernel would write these files during the first measurement.
  execFileSync('sync', ['--file-system', folder]);
  return { folder, paths, bytes };
}
