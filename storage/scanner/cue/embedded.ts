// Finds the cue sheets inside an audio file: the text of a CUESHEET tag, and FLAC's cue block (RFC 9639, section 8.7).
import { PeerError } from '../../../lib/errors.ts';
import { CONTAINER_PARTS_MAX, CUE_SHEET_BYTES_MAX } from '../../../lib/limits.ts';
import { CUE_FRAMES_PER_SECOND } from '../../../lib/music/song.ts';
import type { ByteSource } from '../byte-source.ts';
import type { ParsedTags } from '../tags/parse-tags.ts';
import { type CueSheet, type CueTrack, parseCueSheet } from './sheet.ts';

/** ID3v2 and MP4 put a prefix in front of the names of custom tags. */
const CUESHEET_TAG = /(^|:)cuesheet$/i;

/** @throws PeerError BAD_FILE */
export function sheetInTags({ native }: ParsedTags): CueSheet | undefined {
  const tags = Object.values(native).flat();
  const text: unknown = tags.find(({ id }) => CUESHEET_TAG.test(id))?.value;
  if (typeof text !== 'string' || text.trim() === '') return undefined;
  if (text.length > CUE_SHEET_BYTES_MAX) throw new PeerError('BAD_FILE', 'it is too large');
  return parseCueSheet(text);
}

const CUE_BLOCK = 5;
const LAST_BLOCK = 0x80;
const DATA_TRACK = 0x80;
const HEADER_BYTES = 396;
const TRACK_BYTES = 36;
const INDEX_BYTES = 12;

function findCueBlock(source: ByteSource, flacAt: number): Buffer | undefined {
  let offset = flacAt + 4;
  for (let i = 0; i < CONTAINER_PARTS_MAX; i++) {
    const header = source.read(offset, 4);
    if (header.byteLength < 4) return undefined;

    const type = header.readUInt8(0);
    const length = header.readUIntBE(1, 3);
    if ((type & ~LAST_BLOCK) === CUE_BLOCK) return source.read(offset + 4, Math.min(length, CUE_SHEET_BYTES_MAX));
    if (type & LAST_BLOCK) return undefined;
    offset += 4 + length;
  }
  return undefined;
}

/**
 * The cue block has times but no titles.
 * @param flac.at the offset of 'fLaC'
 * @throws PeerError BAD_FILE
 */
export function sheetInFlacBlock(
  source: ByteSource,
  flac: { readonly at: number; readonly samplesPerSecond: number },
): CueSheet | undefined {
  const block = findCueBlock(source, flac.at);
  if (block === undefined || flac.samplesPerSecond === 0) return undefined;
  const damaged = (): PeerError => new PeerError('BAD_FILE', 'its FLAC cue block is damaged');
  if (block.byteLength < HEADER_BYTES) throw damaged();

  const tracks: CueTrack[] = [];
  let startsWithData = false;
  // The last entry is the lead-out, which only marks the end of the disc.
  const count = block.readUInt8(HEADER_BYTES - 1) - 1;
  for (let i = 0, at = HEADER_BYTES; i < count; i++) {
    const indexes = block[at + TRACK_BYTES - 1] ?? 0;
    const track = block.subarray(at, at + TRACK_BYTES + indexes * INDEX_BYTES);
    at += track.byteLength;
    if (indexes === 0 || track.byteLength < TRACK_BYTES + indexes * INDEX_BYTES) throw damaged();

    if (track.readUInt8(21) & DATA_TRACK) {
      startsWithData ||= i === 0;
      continue;
    }

    // Index 0 marks the pause before a track, which then starts at the next index.
    const hasPause = indexes > 1 && track.readUInt8(TRACK_BYTES + 8) === 0;
    const samples = track.readBigUInt64BE(0) + track.readBigUInt64BE(TRACK_BYTES + (hasPause ? INDEX_BYTES : 0));
    const startFrames = Math.round((Number(samples) * CUE_FRAMES_PER_SECOND) / flac.samplesPerSecond);
    if (startFrames <= (tracks.at(-1)?.startFrames ?? -1)) throw damaged();
    tracks.push({ number: track.readUInt8(8), startFrames, fields: {}, album: {} });
  }

  return tracks.length === 0 ? undefined : { files: [{ name: '', tracks, startsWithData }], skipped: [] };
}
