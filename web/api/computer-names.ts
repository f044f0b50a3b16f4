// The names that the app shows for computers. Two can have the same one, such as "raspberrypi", so each of those is
// shown with the start of its ID.
import { signal } from '@preact/signals';
import type { StatusJson } from '../../lib/api/status.ts';

interface Named {
  readonly id?: string | undefined;
  readonly name: string;
}

/** Characters of the ID that are shown beside a shared name, and in place of an unknown one. */
const ID_CHARACTERS = { beside: 4, alone: 8 };

/** The network's computers, under their real names. */
const known = signal<readonly Named[]>([]);

/** Use this for every computer that doesn't come from `status`, whose names are distinct already. */
export function shownName({ id, name }: Named): string {
  if (id === undefined) return name;
  if (name === '') return id.slice(0, ID_CHARACTERS.alone);

  const isShared = known.value.some((other) => other.name === name && other.id !== id);
  return isShared ? `${name} (${id.slice(0, ID_CHARACTERS.beside)})` : name;
}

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
