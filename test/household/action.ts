// An action is something that a family does, or that happens to it. actions.ts lists them all.
import type { House } from './house.ts';
import type { Model } from './model.ts';

export interface World {
  readonly house: House;
  readonly model: Model;
}

/** The details of an action, such as the computer and the song. */
export type Choice = Readonly<Record<string, string | number | boolean>>;

export interface Action<Details extends Choice = Choice> {
  /** How often it is drawn, relative to the others. */
  readonly weight: number;
  /** Actions that often follow it, with the same computer and song where possible, because faults hide in pairs. */
  readonly followUps?: readonly string[];
  /** Whether the rules are only applied after the next step, because asking the computers would undo this one. */
  readonly isUnchecked?: boolean;
  /** Every way in which it can happen now. If there is none, the step is skipped. */
  choices(model: Model): readonly Details[];
  /** One sentence for the story. */
  tell(choice: Details): string;
  /** Does it to the real house, and records it in the model. @returns a sentence about the outcome, if that varies */
  run(world: World, choice: Details): Promise<string | void>;
}

/** Infers an action's details from its `choices`. */
export const action = <Details extends Choice>(definition: Action<Details>): Action => definition;

/** Each of the choices with each of the values. */
export function withEach<Details extends Choice, const Key extends string, const Value extends Choice[string]>(
  choices: readonly Details[],
  key: Key,
  values: (choice: Details) => readonly Value[],
): (Details & Record<Key, Value>)[] {
  return choices.flatMap((choice) =>
    values(choice).map((value) => ({ ...choice, ...({ [key]: value } as Record<Key, Value>) })),
  );
}

/** A choice for each running computer that meets a condition. */
export const computersThat = (
  model: Model,
  holds: (computer: Model['online'][number]) => boolean = () => true,
): { computer: string }[] => model.online.filter(holds).map(({ name }) => ({ computer: name }));

export const quoted = (songs: readonly string[]): string => songs.map((song) => `"${song}"`).join(', ');
