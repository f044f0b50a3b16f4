// Computes the duration of an Ogg file from the granule positions of its pages. A position counts the samples up to the
// end of a page, so the last one is the length. A recording of internet radio starts mid-stream, hours above zero, so
// its starting position is subtracted.
import type { OggPage } from './layout-ogg.ts';

const GRANULE_NONE = -1n;

/**
 * Whether a stream was captured mid-stream: the position of its first audio page is too high for that page's packets.
 */
export const isInMidStream = (
  { granule, packetsEnded }: Pick<OggPage, 'granule' | 'packetsEnded'>,
  packetSamplesMax: number,
): boolean => granule > BigInt(packetsEnded * packetSamplesMax);

export class OggLength {
  readonly #packetSamplesMax: number;
  /** The samples of earlier streams in a chained file. */
  #before = 0;
  /** The first page with a position above zero. Header pages are at zero. */
  #first: OggPage | undefined;
  #granule = 0;
  /** The number of packets after the first page. */
  #packets = 0;

  /** @param packetSamplesMax the number of samples in the longest packet that the codec allows */
  constructor(packetSamplesMax: number) {
    this.#packetSamplesMax = packetSamplesMax;
  }

  /** Call at the first page of each stream. */
  beginStream(): void {
    this.#before = this.samples;
    this.#first = undefined;
    this.#granule = 0;
    this.#packets = 0;
  }

  /** Call for each complete page. A truncated page doesn't play. */
  addPage(page: OggPage): void {
    if (page.granule === GRANULE_NONE) return;
    this.#granule = Number(page.granule);
    if (this.#first !== undefined) this.#packets += page.packetsEnded;
    else if (page.granule > 0n) this.#first = page;
  }

  get samples(): number {
    return this.#before + this.#granule - this.#start();
  }

  /** The stream's starting position: 0 unless it was captured mid-stream. */
  #start(): number {
    if (this.#first === undefined || !isInMidStream(this.#first, this.#packetSamplesMax)) return 0;
    const granule = Number(this.#first.granule);
    const packets = this.#first.packetsEnded;
    // Decreasing positions are corrupt, and say nothing about the start.
    if (this.#granule < granule) return 0;
    // The packets of the first page are assumed to be of average length.
    const average = this.#packets === 0 ? this.#packetSamplesMax : (this.#granule - granule) / this.#packets;
    return granule - Math.min(packets * this.#packetSamplesMax, Math.round(average * packets));
  }
}
