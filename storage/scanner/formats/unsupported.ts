// Audio formats that we recognise but don't share. Their files are scanned only to be listed with a reason, so that
// nobody has to wonder why an album is missing.
import { extname } from 'node:path';
import { PeerError } from '../../../lib/errors.ts';
import type { ByteSource } from '../byte-source.ts';
import { containerAt } from './formats.ts';
import { isProtectedMp4 } from './layout-mp4.ts';
import { leadingTags } from './layout-tags.ts';
import { PROTECTED } from './refusals.ts';

/** Text that a format has at one of these offsets. */
export interface Signature {
  readonly offsets: readonly number[];
  readonly pattern: RegExp;
}

export const SIGNATURE_BYTES = 16;

interface Unsupported {
  readonly reason: string;
  /** Present if files that aren't audio use the same extension, as `go.mod` and `debian.iso` do. */
  readonly signature?: Signature;
}

const convert = (format: string, target = 'FLAC'): string =>
  `is in an unsupported format (${format}); convert it to ${target} to share it`;
const render = (kind: string): string => `is ${kind}, not a recording; render it to FLAC to share it`;

const MIDI = render('a MIDI file');
const MODULE = render('a tracker module');
const CHIPTUNE = render('a chiptune');
const SACD = 'is an SACD image; extract its tracks as DSF files to share them';

/** The master table of contents is in sector 510. Images have sectors of 2,048 bytes, or of 2,064 with headers. */
const SACD_SIGNATURE = { offsets: [510 * 2_048, 510 * 2_064 + 12], pattern: /^SACDMTOC/ };
const MOD_SIGNATURE = { offsets: [1_080], pattern: /^(M[.!&]K[.!]|FLT[48]|\dCHN|\d\dC[HN]|CD81|OKTA|OCTA)/ };
const startsWith = (pattern: RegExp): Signature => ({ offsets: [0], pattern });

const ROWS: readonly (readonly [extensions: string, reason: string, signature?: Signature])[] = [
  ['dff dsdiff', convert('DSDIFF', 'DSF or FLAC')],
  ['wsd', convert('Wideband Single-bit Data', 'DSF or FLAC'), startsWith(/^1bit/)],
  ['iso', SACD, SACD_SIGNATURE],
  ['tta', convert('True Audio')],
  ['tak', convert('TAK')],
  ['shn', convert('Shorten')],
  ['ofr ofs', convert('OptimFROG')],
  ['la', convert('Lossless Audio'), startsWith(/^LA0/)],
  ['alac', convert('raw ALAC')],
  ['caf', convert('Core Audio')],
  ['w64', convert('Wave64')],
  ['au snd', convert('Sun AU')],
  ['voc', convert('Creative Voice')],
  ['8svx', convert('Amiga 8SVX')],
  ['sd2', convert('Sound Designer II')],
  ['pcm', convert('raw PCM')],
  ['ac3 eac3 ec3 ac4', convert('Dolby Digital')],
  ['mlp thd truehd', convert('Dolby TrueHD')],
  ['aob', convert('DVD-Audio')],
  ['dts dtshd dtsma', convert('DTS')],
  ['amr awb 3ga', convert('AMR', 'MP3')],
  ['gsm', convert('GSM', 'MP3')],
  ['qcp', convert('QCELP', 'MP3')],
  ['dss ds2', convert('Digital Speech Standard', 'MP3'), startsWith(/^[^]ds[s2]/)],
  ['ra', convert('RealAudio')],
  ['rm rmj', convert('RealMedia')],
  ['oma omg aa3 at3 at9 aea', convert('ATRAC')],
  ['vqf', convert('TwinVQ')],
  ['adx', convert('ADX')],
  ['qoa', convert('Quite OK Audio')],
  ['m4p aa aax aaxc ncm qmc0 qmc3 qmcflac mflac mgg kgm', PROTECTED],
  ['mid midi kar rmi xmf mxmf', MIDI],
  ['mod', MODULE, MOD_SIGNATURE],
  ['it', MODULE, startsWith(/^IMPM/)],
  ['xm s3m mptm mo3 mtm 669 okt ult umx ahx', MODULE],
  ['med', MODULE, startsWith(/^MMD/)],
  ['stm', MODULE, { offsets: [20], pattern: /^(!Scream!|BMOD2STM)/i }],
  ['sid', CHIPTUNE, startsWith(/^[PR]SID/)],
  ['spc', CHIPTUNE, startsWith(/^SNES-SPC/)],
  ['psf minipsf psf2 minipsf2', CHIPTUNE, startsWith(/^PSF/)],
  ['nsf', CHIPTUNE, startsWith(/^NESM/)],
  ['nsfe gbs vgm vgz gym hes kss sndh', CHIPTUNE],
];

const BY_EXTENSION: ReadonlyMap<string, Unsupported> = new Map(
  ROWS.flatMap(([extensions, reason, signature]) =>
    extensions.split(' ').map((extension) => [`.${extension}`, { reason, ...(signature && { signature }) }] as const),
  ),
);

/** The unsupported audio format that a file's name suggests, if any. */
export const unsupportedFormatOf = (path: string): Unsupported | undefined =>
  BY_EXTENSION.get(extname(path).toLowerCase());

/** Whether a protected purchase may have this name. Some have the extension of an ordinary MP4 or WMA file. */
export const isPurchaseName = (path: string): boolean =>
  unsupportedFormatOf(path)?.reason === PROTECTED || /\.(?:m4[ab]|wma)$/i.test(path);

/** @throws PeerError NOT_AUDIO if the file is copy-protected, or in one of the formats above */
export function refuseUnsupported(path: string, source: ByteSource): void {
  const container = containerAt(source.read(leadingTags(source).end, 32));
  const format = unsupportedFormatOf(path);
  // A supported container is shared whatever its name: some .m4p files have no DRM, and a .dts file may be a WAV.
  if (format !== undefined && (container === undefined || format.signature !== undefined))
    throw new PeerError('NOT_AUDIO', format.reason);
  if (container === 'mp4' && isProtectedMp4(source)) throw new PeerError('NOT_AUDIO', PROTECTED);
}
