// The child process of a SoundReader, which analyses one song at a time. A decoder that crashes, hangs or leaks in here
// does the peer no harm.
import { PeerError } from '../../lib/errors.ts';
import { describeSound } from './describe.ts';
import { measureLoudness } from './measure-loudness.ts';
import type { LoudnessRequest, SoundFile, SoundReply, SoundRequest } from './messages.ts';
import { FeatureExtractor } from './feature-extractor.ts';
import { SongBytes } from './pieces.ts';

const reply = (message: SoundReply): void => void process.send?.(message);

/** Errors of system calls come from the disk. Any other unexpected error means that the audio can't be decoded. */
function replyTo(error: unknown): SoundReply {
  if (error instanceof PeerError) return { kind: 'failed', code: error.code, reason: error.message };
  const { syscall, code } = error as NodeJS.ErrnoException;
  if (syscall === undefined) return { kind: 'silent' };
  return { kind: 'failed', code: code === 'ENOENT' ? 'NOT_FOUND' : 'UNREADABLE', reason: `cannot be read (${code})` };
}

async function describe(file: SoundFile, collected: FeatureExtractor): Promise<void> {
  let song: SongBytes | undefined;
  try {
    song = new SongBytes(file, (doing) => reply({ kind: 'progress', doing }));
    reply(await describeSound(song, collected));
  } catch (error) {
    reply(replyTo(error));
  } finally {
    collected.clear();
    song?.close();
  }
}

async function measure(request: LoudnessRequest): Promise<void> {
  const onProgress = (): void => reply({ kind: 'progress', doing: 'reading' });
  let song: SongBytes | undefined;
  try {
    if (typeof request.source !== 'string') song = new SongBytes(request.source, onProgress);
    const answer = await measureLoudness(request, song, onProgress);
    // ffmpeg opens the file by its name, so its answer only counts if the file is still there, with the same size.
    if (song) new SongBytes(song.file, onProgress).close();
    reply(answer);
  } catch (error) {
    reply(replyTo(error));
  } finally {
    song?.close();
  }
}

if (process.send !== undefined) {
  const collected = new FeatureExtractor();
  process.on(
    'message',
    (request: SoundRequest) => void ('source' in request ? measure(request) : describe(request, collected)),
  );
  process.on('disconnect', () => process.exit());
  // A terminal and service managers send these to every process. The peer ends this one in its own time.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => {});
}
