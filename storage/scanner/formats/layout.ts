// Where the audio of a file lies. A file is prefix + payload + suffix: tags live in the prefix and suffix, so that files
// which differ in tags alone share their payload, and a cover in front of the music delays nothing. The content decides what
// a file is; its name says nothing. What is not understood is one payload as a whole: always right, only less shared.
import { PREFIX_BYTES_MAX } from '../../../lib/limits.ts';
import type { ByteSource, Range } from '../byte-source.ts';
import { type Container, containerAt } from './formats.ts';
import { findDsfData } from './layout-dsf.ts';
import { findFlacFrames } from './layout-flac.ts';
import { findMatroskaAudio } from './layout-matroska.ts';
import { findMdat } from './layout-mp4.ts';
import { findOggPages } from './layout-ogg.ts';
import { findRiffData } from './layout-riff.ts';
import { leadingTags, trailingTags } from './layout-tags.ts';
import { findFrames } from './mpeg-frames.ts';

export interface Layout {
  readonly container: Container;
  readonly payload: Range;
  /** Whether audio was recognised; without it (an MP3 that ends within its tags) only a title makes it a song. */
  readonly audio: boolean;
}

const wholeFile = (source: ByteSource): Range => ({ start: 0, end: source.size });

/** Files of these that hold no sound we know hold none at all; frames in them would be those of a film. */
const OTHER_RIFF = /^(RIFF|RF64|BW64)/;

function findPayload(source: ByteSource): Layout | undefined {
  const front = leadingTags(source);
  const head = Buffer.from(source.read(front.end, 32));
  const container = containerAt(head);
  const found = (payload: Range | undefined): Layout | undefined => container && { container, audio: true, payload: payload ?? wholeFile(source) };
  switch (container) {
    case 'flac': {
      const start = findFlacFrames(source, front.end);
      return found(start === undefined ? undefined : { start, end: trailingTags(source, start) });
    }
    case 'ogg':
      return found(findOggPages(source, front.end));
    case 'wav':
    case 'aiff':
      return found(findRiffData(source, front.end));
    case 'mp4':
      return found(findMdat(source));
    case 'dsf':
      return found(findDsfData(source, front.end));
    case 'matroska':
      return { ...findMatroskaAudio(source, front.end), audio: true };
    case 'asf':
      return found(undefined);
    case 'ape':
    case 'wavpack':
    case 'musepack':
      // They know no tags but what taggers hang on both ends.
      return found({ start: front.end, end: trailingTags(source, front.end) });
  }
  if (OTHER_RIFF.test(head.toString('latin1', 0, 4))) return undefined;
  const end = trailingTags(source, front.end);
  const frames = findFrames(source, { start: front.end, end });
  if (frames !== undefined) return { container: frames.kind, audio: true, payload: { start: frames.start, end } };
  return front.end > 0 ? { container: 'mp3', audio: false, payload: wholeFile(source) } : undefined;
}

/**
 * @returns undefined when nothing in the file's head is audio that we know
 * @throws PeerError BAD_FILE or NOT_AUDIO for a DSF or Matroska file that can't be shared
 */
export function findLayout(source: ByteSource): Layout | undefined {
  const layout = findPayload(source);
  if (layout === undefined) return undefined;
  const { start, end } = layout.payload;
  // An empty payload would make one song of all files without any; tags beyond the bound cannot be fetched beside it.
  const usable = start >= 0 && start < end && end <= source.size && start <= PREFIX_BYTES_MAX && source.size - end <= PREFIX_BYTES_MAX;
  return usable ? layout : { ...layout, payload: wholeFile(source) };
}
