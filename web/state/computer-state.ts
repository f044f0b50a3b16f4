// Describes a computer's state in a few words.
import type { Room } from '../api/rooms.ts';
import { status } from '../api/status.ts';
import { timeOrDay } from '../locales/format.ts';
import { house as words } from '../locales/later-texts.ts';

/** Empty for a computer that is simply online. */
export function stateOf(room: Room): string {
  if (room.isUnreachable) return words.unreachable;
  if (!room.isOnline) return room.heardAt > 0 ? words.offSince(timeOrDay(room.heardAt)) : words.off;
  const member = status.value?.members.find(({ id }) => id === room.id);
  if (member?.state === 'suspect') return words.noAnswer;
  if (member?.leaving) return words.leaving;
  return room.isRemote ? words.remote : '';
}
