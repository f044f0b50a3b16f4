// Describes a computer's state in a few words.
import { isAcrossPrivacy } from '../../lib/problems/network.ts';
import type { HouseComputer } from './house-computers.ts';
import { status } from '../api/status.ts';
import { timeOrDay } from '../locales/format.ts';
import { house as words } from '../locales/later-texts.ts';

/** Whether a computer only seems offline, because either it or this one has gone private. */
export const isInOtherHouse = ({ id }: { readonly id: string }): boolean =>
  status.value !== undefined && isAcrossPrivacy(status.value, id);

/** Empty for a computer that is simply online. */
export function stateOf(computer: HouseComputer): string {
  if (computer.isUnreachable) return words.unreachable;
  if (!computer.isOnline && isInOtherHouse(computer))
    return status.value?.network.open ? words.inPrivateHouse : words.inOpenHouse;
  if (!computer.isOnline) return computer.heardAt > 0 ? words.offSince(timeOrDay(computer.heardAt)) : words.off;
  const member = status.value?.members.find(({ id }) => id === computer.id);
  if (member?.state === 'suspect') return words.noAnswer;
  if (member?.leaving) return words.leaving;
  return computer.isRemote ? words.remote : '';
}
