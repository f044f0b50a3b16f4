// The names that the app shows for computers, which differ even if their real names don't.
import { signal } from '@preact/signals';
import type { StatusJson } from '../../lib/api/status.ts';
import { distinctName, type Named } from '../../lib/distinct-name.ts';

/** The network's computers, under their real names. */
const known = signal<readonly Named[]>([]);

/** Use this for every computer that doesn't come from `status`, whose names are distinct already. */
export const shownName = (computer: Named): string => distinctName(computer, known.value);

/** Learns the computers' names. @returns the status with their shown names, wherever it mentions one by `id` and `name` */
export function withShownNames(status: StatusJson): StatusJson {
  const { peer, members = [], offline = [], unreachable = [] } = status;
  const present = members.filter(({ state, apart }) => state !== 'left' && apart == null);
  const all = [peer, ...present, ...offline, ...unreachable].map(({ id, name }) => ({ id, name }));
  // The status changes often, and the views that only show names needn't follow it.
  if (JSON.stringify(all) !== JSON.stringify(known.peek())) known.value = all;

  const rename = (_key: string, value: Partial<Named> | null): unknown => {
    const computer = all.find(({ id, name }) => id === value?.id && name === value.name && name !== '');
    return computer ? { ...value, name: shownName(computer) } : value;
  };
  return JSON.parse(JSON.stringify(status), rename) as StatusJson;
}
