// Two computers can have the same name, such as "raspberrypi", so each of those is shown with the start of its ID.

export interface Named {
  readonly id?: string | undefined;
  readonly name: string;
}

/** Characters of the ID that are shown beside a shared name, and in place of an unknown one. */
const ID_CHARACTERS = { beside: 4, alone: 8 };

/** @param all the house's computers, under their real names */
export function distinctName({ id, name }: Named, all: readonly Named[]): string {
  if (id === undefined) return name;
  if (name === '') return id.slice(0, ID_CHARACTERS.alone);

  const isShared = all.some((other) => other.name === name && other.id !== id);
  return isShared ? `${name} (${id.slice(0, ID_CHARACTERS.beside)})` : name;
}
