// The table of audio formats. A new format needs a row here. If taggers change more than the two ends of its files, it
// also needs a parser in a `layout-….ts`.

export type Container = keyof typeof CONTAINERS;

interface ContainerFormat {
  /** Signatures that follow any leading tags; '.' matches any byte. Other containers are detected by their frames. */
  readonly starts: readonly string[];
  /** The MIME type for the tag parser, which would otherwise guess from the file name. */
  readonly parser: string;
}

const ASF = '\x30\x26\xb2\x75\x8e\x66\xcf\x11\xa6\xd9\x00\xaa\x00\x62\xce\x6c';

export const CONTAINERS = {
  flac: { starts: ['fLaC'], parser: 'audio/flac' },
  ogg: { starts: ['OggS'], parser: 'audio/ogg' },
  wav: { starts: ['RIFF....WAVE', 'RF64....WAVE', 'BW64....WAVE'], parser: 'audio/wav' },
  aiff: { starts: ['FORM....AIFF', 'FORM....AIFC'], parser: 'audio/aiff' },
  // Modern files start with `ftyp`. Old QuickTime files may start with any of the other boxes.
  mp4: {
    starts: ['ftyp', 'moov', 'mdat', 'free', 'skip', 'wide', 'pnot'].map((box) => `....${box}`),
    parser: 'audio/mp4',
  },
  asf: { starts: [ASF], parser: 'audio/ms-asf' },
  ape: { starts: ['MAC '], parser: 'audio/ape' },
  wavpack: { starts: ['wvpk'], parser: 'audio/wavpack' },
  musepack: { starts: ['MPCK', 'MP+'], parser: 'audio/musepack' },
  dsf: { starts: ['DSD \x1c\0\0\0'], parser: 'audio/dsf' },
  matroska: { starts: ['\x1a\x45\xdf\xa3'], parser: 'audio/matroska' },
  // WebM begins like Matroska, and only its header tells them apart.
  webm: { starts: [], parser: 'audio/webm' },
  mp3: { starts: [], parser: 'audio/mpeg' },
  aac: { starts: [], parser: 'audio/mpeg' },
} as const satisfies Record<string, ContainerFormat>;

export interface Format {
  readonly container: Container;
  readonly codec: string;
  /** Matches the parser's name for the codec, if the container can hold several. */
  readonly parsed?: RegExp;
  /** The extensions that the scanner accepts. The first is the usual one. */
  readonly extensions: readonly [suffix: string, ...others: string[]];
  readonly contentType: string;
}

/** A codec without a row keeps its own name, and takes the other fields from its container's first row. */
const FORMATS: readonly Format[] = [
  { container: 'mp3', codec: 'mp3', parsed: /layer 3/i, extensions: ['mp3', 'mpga'], contentType: 'audio/mpeg' },
  { container: 'mp3', codec: 'mp2', parsed: /layer 2/i, extensions: ['mp2', 'mpa', 'm2a'], contentType: 'audio/mpeg' },
  { container: 'mp3', codec: 'mp1', parsed: /layer 1/i, extensions: ['mp1'], contentType: 'audio/mpeg' },
  { container: 'aac', codec: 'aac', extensions: ['aac', 'adts'], contentType: 'audio/aac' },
  { container: 'flac', codec: 'flac', extensions: ['flac', 'fla'], contentType: 'audio/flac' },
  {
    container: 'mp4',
    codec: 'aac',
    parsed: /aac/i,
    extensions: ['m4a', 'mp4', 'm4b', 'm4r'],
    contentType: 'audio/mp4',
  },
  { container: 'mp4', codec: 'mp3', parsed: /layer 3/i, extensions: ['m4a'], contentType: 'audio/mp4' },
  { container: 'mp4', codec: 'ec-3', parsed: /^e-ac-3$/i, extensions: ['m4a'], contentType: 'audio/mp4' },
  { container: 'ogg', codec: 'vorbis', parsed: /vorbis/i, extensions: ['ogg'], contentType: 'audio/ogg' },
  { container: 'ogg', codec: 'opus', parsed: /opus/i, extensions: ['opus'], contentType: 'audio/ogg' },
  { container: 'ogg', codec: 'flac', parsed: /flac/i, extensions: ['oga'], contentType: 'audio/ogg' },
  { container: 'ogg', codec: 'speex', parsed: /speex/i, extensions: ['spx'], contentType: 'audio/ogg' },
  { container: 'wav', codec: 'wav', extensions: ['wav', 'wave', 'bwf', 'rf64'], contentType: 'audio/wav' },
  { container: 'aiff', codec: 'aiff', extensions: ['aiff', 'aif', 'aifc'], contentType: 'audio/aiff' },
  { container: 'asf', codec: 'wma', extensions: ['wma'], contentType: 'audio/x-ms-wma' },
  { container: 'ape', codec: 'ape', extensions: ['ape'], contentType: 'audio/x-ape' },
  { container: 'wavpack', codec: 'wavpack', extensions: ['wv'], contentType: 'audio/x-wavpack' },
  { container: 'musepack', codec: 'musepack', extensions: ['mpc', 'mp+', 'mpp'], contentType: 'audio/x-musepack' },
  { container: 'dsf', codec: 'dsd', extensions: ['dsf'], contentType: 'audio/x-dsf' },
  { container: 'matroska', codec: 'opus', parsed: /opus/, extensions: ['mka', 'mkv'], contentType: 'audio/x-matroska' },
  { container: 'webm', codec: 'opus', parsed: /opus/, extensions: ['webm', 'weba'], contentType: 'audio/webm' },
];

const BY_EXTENSION: ReadonlyMap<string, Format> = new Map(
  [...FORMATS].reverse().flatMap((format) => format.extensions.map((extension) => [extension, format])),
);

/** Whether the scanner opens files with this extension (without the dot). Their contents determine the format. */
export const isAudioExtension = (extension: string): boolean => BY_EXTENSION.has(extension.toLowerCase());

/** @param suffix the usual extension, as stored in a file description */
export const contentTypeOf = (suffix: string): string =>
  BY_EXTENSION.get(suffix)?.contentType ?? 'application/octet-stream';

/** @param suffix the usual extension, as stored in a file description */
export const containerOf = (suffix: string): Container => BY_EXTENSION.get(suffix)?.container ?? 'mp3';

export const isMatroska = (container: Container): boolean => container === 'matroska' || container === 'webm';

/** @param codec the parser's name for it, or '' if unknown. A codec without a row keeps this name. */
export function formatOf(container: Container, codec: string): Format {
  const formats = FORMATS.filter((format) => format.container === container);
  const [first] = formats as [Format];
  const known = formats.find(({ parsed }) => parsed === undefined || parsed.test(codec));
  return known ?? (codec === '' ? first : { ...first, codec: codec.toLowerCase().replace(/[<>]/g, '').slice(0, 16) });
}

const startsLike = (head: Buffer, start: string): boolean =>
  head.byteLength >= start.length && [...start].every((byte, i) => byte === '.' || head[i] === byte.charCodeAt(0));

/**
 * @param head the first bytes after any leading tags
 * @returns undefined for raw frames and for unknown formats
 */
export function containerAt(head: Buffer): Container | undefined {
  const [found] =
    Object.entries(CONTAINERS).find(([, { starts }]) => starts.some((start) => startsLike(head, start))) ?? [];
  return found as Container | undefined;
}
