// How many songs are safe, and what stands in the way of the others.
import type { VNode } from 'preact';
import type { ProtectionJson } from '../../lib/api/protection.ts';
import { named } from '../../lib/problems/kinds.ts';
import { moment } from '../locales/format.ts';
import { copies, house } from '../locales/later-texts.ts';
import { isInOtherHouse } from '../state/computer-state.ts';

export const reliesOn = (computer: ProtectionJson['offline'][number]): string =>
  isInOtherHouse(computer)
    ? house.reliesOnApart(named(computer).name)
    : house.reliesOn(named(computer).name, moment(computer.seenAtMs));

export function ProtectedSongs({ protection }: { readonly protection: ProtectionJson }): VNode | null {
  const words = copies.protection;
  const { songs, total, playable, withoutSpare, sameDisk, offline } = protection;
  const facts = [
    total > 0 && words.summary(songs, total, playable),
    ...offline.map(reliesOn),
    withoutSpare > 0 && words.withoutSpare(withoutSpare),
    sameDisk > 0 && words.sameDisk(sameDisk),
  ].filter(Boolean);
  return facts.length > 0 ? <p>{facts.join(' ')}</p> : null;
}
