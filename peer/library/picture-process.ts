// The child process that decodes and shrinks pictures, with the optional package `sharp`.
import {
  HTTP_PICTURE_PIXELS_MAX,
  LOCAL_COVER_READ_MS,
  PICTURE_DECODING_BYTES_MAX,
  PICTURE_SIDE_MAX,
} from '../../lib/limits.ts';
import { pictureTypeOf } from '../../lib/pictures/picture-type.ts';
import { collectYoungGarbage } from '../../lib/system/young-garbage.ts';
import { systemClock } from '../../lib/time.ts';
import { type LocalCover, readLocalCover } from './picture-file.ts';
import { decodingBytes, type PictureHeader } from './picture-memory.ts';

const QUALITY = 82;

export interface ShrinkRequest {
  readonly whole: Uint8Array;
  readonly side: number;
  readonly verify: boolean;
  readonly jpeg: boolean;
}

export interface LocalShrinkRequest {
  readonly cover: LocalCover;
  readonly side: number;
  readonly jpeg: boolean;
}

export type ShrinkReply =
  | { readonly kind: 'shrunk'; readonly picture: Uint8Array }
  | { readonly kind: 'too-large'; readonly width: number; readonly height: number }
  | { readonly kind: 'unchanged' | 'unreadable' | 'no-decoder' };

/** `not-read`: the file has changed or gone, or is one for the peer to handle. `stalled`: its disk isn't responding. */
export type LocalShrinkReply = ShrinkReply | { readonly kind: 'not-read' | 'stalled' };

/** The part of `sharp` that is used here. Where the package is missing, its own types are missing too. */
interface Picture {
  metadata(): Promise<PictureHeader>;
  rotate(): Picture;
  resize(size: {
    readonly width: number;
    readonly height: number;
    readonly fit: 'inside';
    readonly withoutEnlargement: true;
  }): Picture;
  toFormat(format: string, options: { readonly quality: number }): Picture;
  toBuffer(): Promise<Uint8Array>;
}
interface Sharp {
  (bytes: Uint8Array, options: { readonly limitInputPixels: false; readonly failOn: 'error' }): Picture;
  cache(kept: false): void;
  concurrency(threads: number): void;
}

// @ts-ignore: the optional package may be missing, and its types with it
const importSharp = (): Promise<{ readonly default: Sharp }> => import('sharp');

const loading = importSharp().then(
  ({ default: sharp }) => {
    sharp.cache(false);
    sharp.concurrency(1);
    return sharp;
  },
  () => undefined,
);

async function shrink({ whole, side, verify, jpeg }: ShrinkRequest): Promise<ShrinkReply> {
  const sharp = await loading;
  if (sharp === undefined) return { kind: 'no-decoder' };

  // The pixels are counted below, for a clearer message. Mere warnings are ignored, as they are in browsers.
  const picture = sharp(whole, { limitInputPixels: false, failOn: 'error' });
  const header = await picture.metadata();
  const { width, height, format, hasAlpha } = header;
  const fits = Math.max(width, height) <= side;
  if (fits && !verify && !jpeg) return { kind: 'unchanged' };

  // Anyone can upload a picture, so uploads have a memory budget. Those in the music folders have the scanner's limit.
  const isTooLarge = verify
    ? width * height > HTTP_PICTURE_PIXELS_MAX || decodingBytes(whole, header, side) > PICTURE_DECODING_BYTES_MAX
    : width * height > PICTURE_SIDE_MAX ** 2;
  if (isTooLarge) return { kind: 'too-large', width, height };

  // Old apps don't support WebP, and JPEG has no transparency.
  const other = hasAlpha ? 'png' : 'jpeg';
  const small = await picture
    .rotate()
    .resize({ width: side, height: side, fit: 'inside', withoutEnlargement: true })
    .toFormat(jpeg ? 'jpeg' : format === 'webp' ? 'webp' : other, { quality: QUALITY })
    .toBuffer();
  const isBetter = jpeg || (!fits && small.byteLength < whole.byteLength);
  return isBetter ? { kind: 'shrunk', picture: small } : { kind: 'unchanged' };
}

/** The timer is cancelled, because a pending one would keep the original in memory. */
function readInTime(cover: LocalCover): Promise<Uint8Array | 'stalled' | undefined> {
  return new Promise((resolve) => {
    const cancel = systemClock.after(LOCAL_COVER_READ_MS, () => resolve('stalled'));
    void readLocalCover(cover).then(resolve).finally(cancel);
  });
}

async function shrinkLocal({ cover, side, jpeg }: LocalShrinkRequest): Promise<LocalShrinkReply> {
  // Loading comes first, so that it doesn't count as a slow disk.
  if ((await loading) === undefined) return { kind: 'no-decoder' };

  const whole = await readInTime(cover);
  if (whole === 'stalled') return { kind: 'stalled' };

  const type = whole && pictureTypeOf(whole);
  if (whole === undefined || type === undefined || type === 'image/bmp') return { kind: 'not-read' };

  const result = await shrink({ whole, side, verify: false, jpeg });
  // The peer hasn't read this cover, so even an unchanged picture has to be sent to it.
  return result.kind === 'unchanged' ? { kind: 'shrunk', picture: whole } : result;
}

const reply = (message: LocalShrinkReply): void => void process.send?.(message);

process.on('message', (request: LocalShrinkRequest | ShrinkRequest) => {
  collectYoungGarbage(); // frees the previous original
  const shrinking = 'cover' in request ? shrinkLocal(request) : shrink(request);
  shrinking.then(reply, () => reply({ kind: 'unreadable' }));
});
process.on('disconnect', () => process.exit());
// Terminals and service managers send these signals to every process, but only the peer decides when the decoder ends.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => {});
