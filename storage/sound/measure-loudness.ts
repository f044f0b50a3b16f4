// Measures a whole song with ffmpeg's EBU R128 filter. Its blocks are counted as they arrive, so an audiobook needs no
// more memory than a song.
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { ABSOLUTE_GATE_LUFS, BLOCK_STEP_MS, toMeasurement } from '../../lib/music/measured-loudness.ts';
import { CUE_FRAMES_PER_SECOND } from '../../lib/music/song.ts';
import type { Millis } from '../../lib/time.ts';
import { DEMUXERS, inputOf, NO_DECODER } from './decode-by-ffmpeg.ts';
import type { LoudnessAnswer, LoudnessRequest } from './messages.ts';
import type { SongBytes } from './pieces.ts';

/** The filter reports every 100 ms, so the padding makes it report the peak of the last samples too. */
const FILTERS = 'apad=pad_dur=0.1,ebur128=metadata=1:peak=sample,ametadata=mode=print:file=-';
const REPORTED = /^lavfi\.r128\.(M|sample_peaks_ch\d+)=(.+)/;
/** Peaks are reported with three decimals, and must not be rounded down. */
const PEAK_STEP = 0.001;
/** Blocks are counted in a histogram of their loudness, with this many steps for each loudness unit. */
const STEPS_PER_LU = 100;
const LUFS_MAX = 40;
const BLOCKS_PER_PROGRESS = 500;
/** A song that ends this much too early may have met a failing disk, which ffmpeg takes for the end of the file. */
const MISSING_MS: Millis = 1_000;
/** These signals mean that the decoder crashed, whereas others come from outside. */
const CRASHES: readonly (string | null)[] = ['SIGSEGV', 'SIGABRT', 'SIGFPE'];
/** An input of one second of silence, which tests whether this ffmpeg can measure at all. */
const SILENCE = ['-f', 'lavfi', '-t', '1', '-i', 'anullsrc'];

interface Run {
  readonly answer: LoudnessAnswer;
  readonly decodedMs: Millis;
}

interface RunOptions {
  readonly descriptor?: number | undefined;
  readonly onProgress: () => void;
}

const UNSUPPORTED = { kind: 'unsupported' } as const;

async function run(input: readonly string[], { descriptor, onProgress }: RunOptions): Promise<Run> {
  const output = ['-map', '0:a:0', '-filter_threads', '1', '-af', FILTERS, '-f', 'null', '-'];
  const child = spawn('ffmpeg', ['-nostdin', '-loglevel', 'error', '-threads', '1', ...input, ...output], {
    stdio: ['ignore', 'pipe', 'pipe', descriptor ?? 'ignore'],
    // A source URL points to this computer, so it must not go through a proxy.
    env: { ...process.env, no_proxy: '*' },
    windowsHide: true,
  });
  const { stdout, stderr } = child as ChildProcessByStdio<null, Readable, Readable>;

  const counts = new Map<number, number>();
  let blocks = 0;
  let peak = 0;
  let said = '';
  stderr.setEncoding('utf8').on('data', (text: string) => (said = (said + text).slice(-4_096)));

  createInterface({ input: stdout }).on('line', (line) => {
    const [, name, text] = REPORTED.exec(line) ?? [];
    const value = Number(text);
    // M is the momentary loudness of one block. The other values are the channels' peaks.
    if (name !== 'M') return void (value > peak && (peak = value));

    if (++blocks % BLOCKS_PER_PROGRESS === 0) onProgress();
    if (!(value >= ABSOLUTE_GATE_LUFS)) return;
    const step = Math.round(Math.min(value, LUFS_MAX) * STEPS_PER_LU);
    counts.set(step, (counts.get(step) ?? 0) + 1);
  });

  try {
    await once(child, 'close');
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return { answer: UNSUPPORTED, decodedMs: 0 };
    throw error;
  }

  // ffmpeg exits with 255 when it is asked to stop.
  if (child.exitCode === 255 || (child.exitCode === null && !CRASHES.includes(child.signalCode)))
    throw new PeerError('CANCELLED', 'ffmpeg was stopped');
  if (blocks === 0 && NO_DECODER.test(said)) return { answer: UNSUPPORTED, decodedMs: 0 };

  const levels = Array.from(counts, ([step, count]) => ({ lufs: step / STEPS_PER_LU, blocks: count }));
  const measurement = toMeasurement(levels, peak + PEAK_STEP);
  return { answer: { kind: 'measured', measurement }, decodedMs: blocks * BLOCK_STEP_MS };
}

function inputOptions({ source, excerpt }: LoudnessRequest): string[] {
  const seconds = (frames: number): string => (frames / CUE_FRAMES_PER_SECOND).toFixed(6);
  const { startFrames = 0, endFrames = null } = excerpt ?? {};
  const isUrl = typeof source === 'string';
  return [
    ...['-protocol_whitelist', isUrl ? 'http,tcp' : 'file', '-format_whitelist', DEMUXERS],
    ...(startFrames > 0 ? ['-ss', seconds(startFrames)] : []),
    ...(endFrames === null ? [] : ['-t', seconds(endFrames - startFrames)]),
    ...['-i', isUrl ? source : inputOf(source)],
  ];
}

/** @param song the open file, unless the source is a URL
 *  @throws errors of the disk, and PeerError CANCELLED */
export async function measureLoudness(
  request: LoudnessRequest,
  song: SongBytes | undefined,
  onProgress: () => void,
): Promise<LoudnessAnswer> {
  const measure = (): Promise<Run> => run(inputOptions(request), { descriptor: song?.descriptor, onProgress });
  const { answer, decodedMs } = await measure();
  if (answer.kind === 'unsupported' || decodedMs > Math.max(0, request.durationMs - MISSING_MS)) return answer;

  // The song is only to blame if this ffmpeg can measure at all, and the disk delivers the whole file.
  if (decodedMs === 0 && (await run(SILENCE, { onProgress })).decodedMs === 0) return UNSUPPORTED;
  if (!song) return answer;
  song.readThrough();
  return (await measure()).answer;
}
