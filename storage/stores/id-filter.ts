// A Bloom filter for ids. They are hashes already, so their own digits choose the bits.

/** Half a MiB. It errs for one id in 400 when it holds 200,000, and for one in 7 when it holds a million. */
const BITS = 2 ** 22;

const bitsOf = (id: string): number[] => [0, 6, 12].map((at) => Number.parseInt(id.slice(at, at + 6), 16) % BITS);

export class IdFilter {
  readonly #bytes = new Uint8Array(BITS / 8);

  /** A copy of the bits, for `addAll`. */
  toWords(): Uint32Array {
    return new Uint32Array(this.#bytes.slice().buffer);
  }

  addAll(words: Uint32Array): void {
    const own = new Uint32Array(this.#bytes.buffer);
    for (let i = 0; i < own.length; i++) own[i] = (own[i] ?? 0) | (words[i] ?? 0);
  }

  add(id: string): void {
    for (const bit of bitsOf(id)) this.#bytes[bit >> 3] = (this.#bytes[bit >> 3] ?? 0) | (1 << (bit & 7));
  }

  /** False only if the id was never added. */
  mayHave(id: string): boolean {
    return bitsOf(id).every((bit) => ((this.#bytes[bit >> 3] ?? 0) & (1 << (bit & 7))) !== 0);
  }
}
