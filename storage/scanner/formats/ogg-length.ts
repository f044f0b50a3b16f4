// How long the streams of an Ogg file play, by the granule positions of their pages. A position is the number of samples
// up to a page's end, so that the last one is the length. A recording of internet radio begins in mid-stream, hours above zero:
// there the position at which it begins is taken off.
import type { OggPage } from './layout-ogg.ts';

const GRANULE_NONE = -1n;

/** Whether a stream whose first page with sound is this one was captured after it had begun: its packets cannot reach that far. */
export const isInMidStream = (
  { granule, packetsEnded }: Pick<OggPage, 'granule' | 'packetsEnded'>,
  packetSamplesMax: number,
): boolean => granule > BigInt(packetsEnded * packetSamplesMax);

export class OggLength {
  readonly #packetSamplesMax: number;
  /** Samples of the streams before this one, where several are chained in a file. */
  #before = 0;
  /** The first page that is above zero: headers are at zero. */
  #first: OggPage | undefined;
  #granule = 0;
  /** Packets behind the first page. */
  #packets = 0;

  /** @param packetSamplesMax samples of the longest packet that the codec allows */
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

  /** Call for each page that is whole: one that is cut off does not play. */
  addPage(page: OggPage): void {
    if (page.granule === GRANULE_NONE) return;
    this.#granule = Number(page.granule);
    if (this.#first !== undefined) this.#packets += page.packetsEnded;
    else if (page.granule > 0n) this.#first = page;
  }

  get samples(): number {
    return this.#before + this.#granule - this.#start();
  }

  /** The position at which the stream begins: 0 unless its first page is farther on than its packets can reach. */
  #start(): number {
    if (this.#first === undefined || !isInMidStream(this.#first, this.#packetSamplesMax)) return 0;
    const [granule, packets] = [Number(this.#first.granule), this.#first.packetsEnded];
    // Positions that fall are damaged, and tell nothing about the start.
    if (this.#granule < granule) return 0;
    // The first page's packets are taken to be as long as the others are on average.
    const average = this.#packets === 0 ? this.#packetSamplesMax : (this.#granule - granule) / this.#packets;
    return granule - Math.min(packets * this.#packetSamplesMax, Math.round(average * packets));
  }
}
