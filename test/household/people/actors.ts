// Chooses who acts in a step, and on which computer.
import type { World } from '../action.ts';
import type { Model } from '../model.ts';
import { type Profile, whoIs } from './model.ts';
import { visit, type Visitor } from './visitor.ts';

export type Actor = { readonly computer: string; readonly person: string; readonly name: string };

/** A choice for each person who meets a condition, on each running computer of their network. Guests only look. */
export const peopleWho = (model: Model, holds: (profile: Profile) => unknown = () => true): Actor[] =>
  model.online.flatMap(({ name: computer }) =>
    model
      .householdOf(computer)
      .profiles.filter((profile) => profile.account !== 'guest' && holds(profile))
      .map((profile) => ({ computer, person: whoIs(profile), name: profile.name })),
  );

export const accountHolders = (model: Model): Actor[] => peopleWho(model, ({ account }) => account);

export const profileOf = (model: Model, { computer, name }: Omit<Actor, 'person'>): Profile =>
  model.householdOf(computer).profiles.find((profile) => profile.name === name) as Profile;

export const actAs = (world: World, actor: Actor): Promise<Visitor> =>
  visit(world, actor.computer, profileOf(world.model, actor));

/** The start of a sentence about what someone does. */
export const subject = ({ computer, person, name }: Actor): string =>
  `On ${computer}, ${person}${person.startsWith(`${name} `) ? '' : ` ("${name}")`}`;
