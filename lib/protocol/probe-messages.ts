// The messages by which `doctor` measures the way between two machines (peer/doctor/prober.ts).

/** Places for an answer: back to the sender, or aloud to a group, which shows whether that group's datagrams arrive. */
export const PROBE_ANSWERS = ['sender', 'members', 'checks'] as const;
export type ProbeAnswer = (typeof PROBE_ANSWERS)[number];

/** Bytes by which an answer may be longer than a question, both without padding. */
export const PROBE_PADDING_MIN = 8;

/** "Do you hear me?" Whoever has the network's key may ask, and is answered without a proof that it lives. */
export interface Probe {
  readonly kind: 'probe';
  /** Drawn at random for one examination. */
  readonly run: number;
  readonly number: number;
  readonly answer: ProbeAnswer;
  /** Nothing, to measure which sizes arrive. A probe with less than PROBE_PADDING_MIN is not answered. */
  readonly padding: Uint8Array;
}

/** "I heard you." An answer is never longer than its question, whose return address may be faked. */
export interface Probed {
  readonly kind: 'probed';
  readonly run: number;
  readonly number: number;
  readonly answer: ProbeAnswer;
  /** Probes of that run which came by multicast so far. */
  readonly heard: number;
  readonly padding: Uint8Array;
}
