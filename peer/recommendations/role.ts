// Both ends of the calls to the `recommendations` role, whose holder makes mixes and archives of listening for the
// other computers. A caller that gets no usable answer does the work itself: the role may have no holder. A caller in a
// resting (idle) house doesn't ask at all, because a call would wake every computer for somebody who is only reading.
//
// `mixes` [profile, edition] -> [mix record, …], or null if the holder would make another edition
// `sittings` [profile, offset] -> [fingerprint, total bytes, part of the archive], or null if the history isn't shared
import { setTimeout } from 'node:timers/promises';
import { checker } from '../../lib/check.ts';
import { SERVICE_MESSAGE_BYTES_MAX, SITTINGS_BYTES_MAX, VALUE_BYTES_MAX } from '../../lib/limits.ts';
import type { Millis } from '../../lib/time.ts';
import type { Duties } from '../coordination/duties.ts';
import type { Members } from '../members/members.ts';
import type { ProcessService } from '../services/process-holding.ts';
import { unknownMethod } from '../services/service.ts';
import { checkProfile, type Profile } from '../user-data/base/profile.ts';
import type { Builder } from './builder.ts';
import { decodeMix, EDITION_CHARACTERS_MAX, MIX } from './mix-records.ts';
import type { Mix } from './mixes.ts';
import { type Archive, decodeArchive, encodeArchive } from './sittings.ts';

const ROLE = 'recommendations';
/** Leaves room for the rest of the answer. */
const PART_BYTES = SERVICE_MESSAGE_BYTES_MAX - 4_096;

/** A listener may be waiting for the next song of a radio, so a slow holder is not waited for. */
const ARCHIVE_WAIT_MS: Millis = 2_000;

const check = checker('BAD_MESSAGE');

export interface ServiceOptions {
  readonly mixes: (profile: Profile, edition: string) => Promise<readonly Mix[] | undefined>;
  readonly archive: (profile: Profile) => Promise<Archive | undefined>;
  readonly builder: Pick<Builder, 'watch' | 'pid'>;
}

export function recommendationsService({ mixes, archive, builder }: ServiceOptions): ProcessService {
  const encoded = new WeakMap<Archive, Uint8Array>();
  return {
    isRunning: () => builder.pid !== undefined,
    watch: (onFailed) => builder.watch(onFailed),
    async handle(method, params) {
      if (method !== 'mixes' && method !== 'sittings') throw unknownMethod(method);
      const [person, detail] = check.list(params, 2);
      const profile = checkProfile(person);

      if (method === 'mixes') {
        const edition = check.text(detail, EDITION_CHARACTERS_MAX);
        return (await mixes(profile, edition))?.map((mix) => MIX.encode({ ...mix, edition })) ?? null;
      }

      const offset = check.count(detail);
      const found = await archive(profile);
      if (found === undefined) return null;

      const bytes = encoded.getOrInsertComputed(found, () => encodeArchive(found));
      return [found.fingerprint, bytes.length, bytes.subarray(offset, offset + PART_BYTES)];
    },
  };
}

export type RoleDuties = Pick<Duties, 'call' | 'holder' | 'keeps'>;

/** Asks another computer that holds the role. Every method resolves with undefined instead of failing. */
export class RoleClient {
  readonly #duties: RoleDuties;
  readonly #members: Pick<Members, 'pace'>;

  constructor(duties: RoleDuties, members: Pick<Members, 'pace'>) {
    this.#duties = duties;
    this.#members = members;
  }

  mixes(profile: Profile, edition: string): Promise<readonly Mix[] | undefined> {
    return this.#attempt(async () => {
      const records = check.list(await this.#duties.call(ROLE, 'mixes', [profile, edition]));
      const mixes = records.flatMap((record) => {
        const read = decodeMix(check.bytes(record, { atMost: VALUE_BYTES_MAX }));
        return read?.edition === edition ? read.mix : [];
      });
      // A holder that has just joined may not know the songs yet.
      return mixes.length > 0 ? mixes : undefined;
    });
  }

  archive(profile: Profile): Promise<Archive | undefined> {
    return Promise.race([this.#archive(profile), setTimeout(ARCHIVE_WAIT_MS, undefined, { ref: false })]);
  }

  #archive(profile: Profile): Promise<Archive | undefined> {
    return this.#attempt(async () => {
      const parts: Uint8Array[] = [];
      let first: unknown;
      for (let offset = 0; ;) {
        const [fingerprint, size, bytes] = check.list(await this.#duties.call(ROLE, 'sittings', [profile, offset]), 3);
        const total = check.count(size);
        first ??= fingerprint;
        // A different fingerprint means that the archive changed between two parts.
        if (fingerprint !== first || total > SITTINGS_BYTES_MAX) return undefined;

        const part = check.bytes(bytes, { exactly: Math.min(PART_BYTES, total - offset) });
        parts.push(part);
        offset += part.length;
        if (offset >= total) return decodeArchive(Buffer.concat(parts));
      }
    });
  }

  async #attempt<T>(ask: () => Promise<T>): Promise<T | undefined> {
    if (this.#members.pace === 'resting') return undefined;
    if (this.#duties.keeps(ROLE) || this.#duties.holder(ROLE) === undefined) return undefined;
    return ask().catch(() => undefined);
  }
}
