// The oracle for "a book continues where that person heard it last". It knows what was really heard and chosen, and
// which devices and computers can have learnt of it. It shares no code with the product.
import type { Millis } from '../../../lib/time.ts';
import { clockText, lengthOf, type Person, type Work } from './music.ts';

/** Covers the time that requests take. */
const TOLERANCE_MS: Millis = 3_000;
/** Hearing less than this of a work is a false start, which needn't be saved. */
const FALSE_START_MS: Millis = 10_000;
/** Moving on during this share of a file's end, up to 30 s, finishes the file. */
const CREDITS = { share: 0.05, ms: 30_000 };

/** A part of a work, by offsets from its start. */
export interface Range {
  readonly fromMs: Millis;
  readonly toMs: Millis;
}

/** Something that a person heard without a break, or a place that they chose. */
export interface Stretch extends Range {
  readonly person: Person;
  readonly work: Work;
  readonly device: string;
  readonly endAt: Millis;
  /** Whoever knows of this stretch must not continue at anything that was heard before this time. */
  readonly savedAt: Millis;
  /** How far beyond its end a computer may have counted on. */
  readonly countedMs?: Millis;
  /** True for a choice, all of whose range stays possible. */
  readonly isChoice: boolean;
  /** The stretches that it has to beat even if clocks are wrong. */
  readonly knew: Knowledge;
  /** True if its page sends it again when it is next opened. With wrong clocks, it may then seem to be the latest. */
  readonly isResent?: boolean;
}

/** The stretches and other facts that a device or computer has learnt of. */
export type Knowledge = ReadonlySet<object>;

export interface Question {
  readonly person: Person;
  readonly work: Work;
  readonly known: Knowledge;
  /** How far beyond the place they may continue. */
  readonly aheadMs?: Millis;
}

export class Places {
  readonly #areClocksRight: boolean;
  readonly all: Stretch[] = [];
  /** The times by which late stretches had reached a computer; Infinity while they are on their way. */
  readonly arrivals = new Map<object, Millis>();

  constructor({ areClocksRight }: { readonly areClocksRight: boolean }) {
    this.#areClocksRight = areClocksRight;
  }

  of(person: Person, work: Work): Stretch[] {
    return this.all.filter((one) => one.person === person && one.work === work);
  }

  /** The places at which someone with this knowledge may continue: the last one that they know of, and any later. */
  allowed({ person, work, known }: Question): Range[] {
    const stretches = this.of(person, work);
    const knownOnes = stretches.filter((one) => known.has(one));

    const ranges = stretches.flatMap((stretch): Range[] => {
      const beating = knownOnes.filter((one) => this.#areClocksRight || (one.knew.has(stretch) && !stretch.isResent));
      const savedAt = Math.max(...beating.map((one) => one.savedAt));
      const spareMs = stretch.endAt - savedAt;
      if (savedAt < (this.arrivals.get(stretch) ?? -Infinity) && isFurtherOn(stretch, stretches)) return [stretch];
      if (spareMs < 0) return [];

      const { fromMs, toMs, isChoice, countedMs = 0 } = stretch;
      return [{ fromMs: isChoice ? fromMs : Math.max(fromMs, toMs - spareMs), toMs: toMs + countedMs }];
    });
    const isBegun = knownOnes.some((one) => this.#areClocksRight || one.knew.has(one));
    return isBegun ? ranges : [{ fromMs: 0, toMs: 0 }, ...ranges];
  }

  /** @returns what is wrong with continuing at this offset, if anything */
  faultOf(question: Question, offsetMs: Millis): string | undefined {
    const { work, aheadMs = 0 } = question;
    const ranges = this.allowed(question);
    if (ranges.some((range) => includes(range, offsetMs, { work, aheadMs }))) return undefined;

    const expected = ranges.map(({ fromMs, toMs }) => [...new Set([fromMs, toMs].map(clockText))].join(' to '));
    return `at ${clockText(offsetMs)} of ${work.name}, instead of ${[...new Set(expected)].join(' or ')}`;
  }
}

/** Whether a late stretch may have beaten what was heard elsewhere since. trip.ts checks when exactly it does. */
function isFurtherOn(late: Stretch, all: readonly Stretch[]): boolean {
  const since = all.filter(({ device, endAt }) => device !== late.device && endAt > late.endAt - TOLERANCE_MS);
  // A choice of the start may be Mark as finished.
  const endMs = late.isChoice && late.toMs === 0 ? Infinity : late.toMs;
  return since.some(({ fromMs }) => fromMs < endMs + TOLERANCE_MS);
}

type Slack = Pick<Question, 'aheadMs' | 'work'>;

function includes({ fromMs, toMs }: Range, offsetMs: Millis, { work, aheadMs = 0 }: Slack): boolean {
  if (offsetMs >= fromMs - TOLERANCE_MS && offsetMs <= toMs + aheadMs + TOLERANCE_MS) return true;
  if (offsetMs <= TOLERANCE_MS && fromMs <= FALSE_START_MS + TOLERANCE_MS) return true;

  // After the credits comes the next file, and a finished work starts over.
  return work.cuts.some((files) => {
    const fileMs = lengthOf(work) / files.length;
    const fileEndMs = Math.max(1, Math.ceil(toMs / fileMs)) * fileMs;
    const isInCredits = fileEndMs - toMs <= Math.min(CREDITS.ms, fileMs * CREDITS.share) + TOLERANCE_MS;
    return isInCredits && Math.abs(offsetMs - (fileEndMs % lengthOf(work))) <= TOLERANCE_MS;
  });
}
