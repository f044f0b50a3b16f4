// The messages with which `doctor` tests the connection between two computers (peer/doctor/prober.ts).

/** The destinations of an answer: the probe's sender, or one of two multicast groups, which tests whether that group's
 *  datagrams arrive. */
export const PROBE_ANSWERS = ['sender', 'members', 'checks'] as const;
export type ProbeAnswer = (typeof PROBE_ANSWERS)[number];

/** The number of bytes by which an answer may be longer than its probe, both without padding. */
export const PROBE_PADDING_MIN = 8;

/** "Do you hear me?" Anyone with the network's key may ask, without first answering a challenge as members do. */
export interface Probe {
  readonly kind: 'probe';
  /** A random number that identifies one run of the doctor. */
  readonly run: number;
  readonly number: number;
  readonly answer: ProbeAnswer;
  /** Filler bytes, which test the sizes of datagram that arrive. A probe with less than PROBE_PADDING_MIN is not
   *  answered. */
  readonly padding: Uint8Array;
}

/** "I heard you." An answer is never longer than its question, whose return address may be faked. */
export interface Probed {
  readonly kind: 'probed';
  readonly run: number;
  readonly number: number;
  readonly answer: ProbeAnswer;
  /** The number of this run's probes that have arrived by multicast so far. */
  readonly heard: number;
  readonly padding: Uint8Array;
}
