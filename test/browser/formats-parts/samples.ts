// A sample of every format that the library reads: a tone that jumps up an octave halfway, so that seeks can be heard.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { findProgram } from '../../../lib/programs.ts';
import { dsf } from '../../fixtures/music/dsf-matroska.ts';

const run = promisify(execFile);

export const SECONDS = 20;
const JMAC = '/usr/share/java/jmac.jar';

export interface Sample {
  /** The file's name. Its first part becomes the title. */
  readonly name: string;
  /** The first tone. It differs between samples, or the library would take them for versions of one song. */
  readonly frequency: number;
  /** Why it cannot be made on this computer. */
  readonly skip: string | false;
  write(music: string, scratch: string): Promise<unknown>;
}

type Writer = (file: string, frequency: number, scratch: string) => Promise<unknown>;

const ffmpeg =
  (...options: string[]): Writer =>
  (file, frequency) => {
    const source = `aevalsrc='0.4*sin(2*PI*t*${frequency}*(1+gte(t,${SECONDS / 2})))':s=44100:d=${SECONDS}:c=stereo`;
    return run('ffmpeg', ['-v', 'error', '-y', '-f', 'lavfi', '-i', source, ...options, file]);
  };

/** For formats that ffmpeg cannot encode. */
const fromWav =
  (encode: (wav: string, file: string) => Promise<unknown>): Writer =>
  async (file, frequency, scratch) => {
    const wav = join(scratch, `${frequency}.wav`);
    await ffmpeg('-bitexact')(wav, frequency, scratch);
    return encode(wav, file);
  };

const writeDsf: Writer = (file, frequency) => {
  const wave = (t: number): number => 0.4 * Math.sin(2 * Math.PI * t * frequency * (t < SECONDS / 2 ? 1 : 2));
  return writeFile(file, dsf({ seconds: SECONDS, wave }));
};

/** An M4A whose audio begins after a cover of more than a megabyte. */
const writeWithCover: Writer = async (file, frequency, scratch) => {
  const cover = join(scratch, 'cover.png');
  const noise = 'nullsrc=s=800x800,format=rgb24,geq=r=random(1)*255:g=random(1)*255:b=random(1)*255';
  await run('ffmpeg', ['-v', 'error', '-y', '-f', 'lavfi', '-i', noise, '-frames:v', '1', cover]);
  const options = ['-i', cover, '-c:v', 'copy', '-disposition:v', 'attached_pic', '-movflags', '+faststart'];
  return ffmpeg(...options)(file, frequency, scratch);
};

const noMpcenc = !(await findProgram('mpcenc')) && 'no mpcenc (apt-get install musepack-tools)';
const noJmac =
  !(existsSync(JMAC) && (await findProgram('java'))) &&
  'no APE encoder (apt-get install libjmac-java default-jre-headless)';

const WRITERS: readonly (readonly [name: string, write: Writer, skip?: string | false])[] = [
  ['MP3.mp3', ffmpeg()],
  ['MP2.mp2', ffmpeg()],
  ['AAC.aac', ffmpeg()],
  ['AAC in MP4.m4a', writeWithCover],
  ['ALAC.m4a', ffmpeg('-c:a', 'alac', '-sample_fmt', 's16p')],
  ['ALAC 24-96.m4a', ffmpeg('-c:a', 'alac', '-sample_fmt', 's32p', '-ar', '96000')],
  ['FLAC.flac', ffmpeg()],
  ['Ogg Vorbis.ogg', ffmpeg('-c:a', 'libvorbis')],
  ['Ogg FLAC.oga', ffmpeg('-c:a', 'flac')],
  ['Speex.spx', ffmpeg('-c:a', 'libspeex', '-ar', '32000')],
  ['Opus.opus', ffmpeg()],
  ['WAV.wav', ffmpeg()],
  ['ADPCM in WAV.wav', ffmpeg('-c:a', 'adpcm_ms')],
  ['AIFF.aiff', ffmpeg()],
  ['WMA.wma', ffmpeg()],
  ['APE.ape', fromWav((wav, file) => run('java', ['-jar', JMAC, 'c2', wav, file])), noJmac],
  ['WavPack.wv', ffmpeg('-sample_fmt', 's16p')],
  ['Musepack.mpc', fromWav((wav, file) => run('mpcenc', ['--silent', wav, file])), noMpcenc],
  ['DSF.dsf', writeDsf],
  ['FLAC in MKA.mka', ffmpeg('-c:a', 'flac')],
  ['AC-3 in MKA.mka', ffmpeg('-c:a', 'ac3')],
  ['WebM.webm', ffmpeg('-c:a', 'libopus')],
];

export const SAMPLES: readonly Sample[] = WRITERS.map(([name, write, skip = false], index) => {
  const frequency = 400 + 30 * index;
  return { name, frequency, skip, write: (music, scratch) => write(join(music, name), frequency, scratch) };
});
