// Actions that set up households, their computers, their accounts and their names.
import { action, computersThat, withEach, type World } from '../../action.ts';
import { switchOn, unusedComputers } from '../../actions/computers.ts';
import { met, stuck, synced } from '../../checks.ts';
import type { Model } from '../../model.ts';
import { BreachError } from '../../rules.ts';
import { actAs, peopleWho, profileOf, subject } from '../actors.ts';
import { addProfile, answersTo, hasAccounts, type Profile } from '../model.ts';
import { SONGS, writeBook, writeShelf } from '../shelf.ts';
import { passwordOf, unlessRefused, visit, Visitor } from '../visitor.ts';
import { listen, makePlaylist, PLAYLISTS } from './own-data.ts';

/** The Annas are namesakes, and Ben is at home in both households. */
const FAMILIES = [
  ['Anna Ames', 'Ben Cole', 'Dora Ames'],
  ['Anna Bell', 'Ben Cole'],
] as const;
/** So few that people often want the same one. */
const NEW_NAMES = ['Anna', 'Dora', 'Mum', 'Sam'];
const GUEST = 'Gus Hill';

const firstNameOf = (person: string): string => person.split(' ')[0] as string;

/** All open networks of a story have the same name, so a computer without data would join any of them. */
export const openComputers = (model: Model): Model['online'] =>
  [...model.computers.values()].filter(({ name }) => !model.householdOf(name).joinCode);

export const isAllOn = (model: Model, computer: string): boolean =>
  model.othersOf(computer).every(({ state }) => state === 'on');

/** Reads the names that a move or a restore has given people. Whose data is under them is for the rules to check. */
export async function learnNames({ house, model }: World, computer: string): Promise<void> {
  const listed = await house.client(computer).api('GET /api/profiles');
  for (const profile of model.householdOf(computer).profiles) {
    const found = listed.find(({ name, formerNames = [] }) =>
      [name, ...formerNames].some((one) => one.toLowerCase() === profile.id),
    );
    if (found) Object.assign(profile, { id: found.id, name: found.name, formerNames: new Set(found.formerNames) });
  }
}

/** Waits until a computer has found its network or started one, and is in sync with it. */
export async function arrived(world: World, computer: string): Promise<void> {
  const { house, model } = world;
  await met(world, { isRealTime: model.onlineOthersOf(computer).length > 0 });
  await house.time.until(async () =>
    (await house.client(computer).api('GET /api/network')).id ? [] : stuck(`${computer} doesn't find its network.`),
  );
  await synced(world);
}

export async function install(world: World, computer: string, network: number): Promise<void> {
  const { house, model } = world;
  model.addComputer(computer, network);
  writeShelf(house.homeOf(computer).music);
  writeBook(house.homeOf(computer).music);
  await house.start(computer, model.householdOf(computer).joinCode);
  await arrived(world, computer);
}

async function addAccount(world: World, computer: string, profile: Profile, wanted: 'member' | 'guest'): Promise<void> {
  const owner = world.model.householdOf(computer).profiles.find(({ account }) => account === 'owner');
  const body = { name: profile.name, password: passwordOf(profile), rank: owner ? wanted : ('owner' as const) };
  const visitor = await visit(world, computer, owner);
  // The name's length decides who is invited, because a random choice would change the seeded stories.
  if (owner && profile.name.length % 2 === 1) {
    const { path } = await visitor.api('POST /api/invitations', { body: { name: body.name, rank: body.rank } });
    const invited = new Visitor(world.house.peer(computer).httpUrl);
    const accept = (): Promise<unknown> =>
      invited.api('POST /api/invitations/accept', {
        body: { secret: path.split('#')[1] as string, password: body.password },
      });
    await accept();
    if (await unlessRefused(accept(), 'NOT_FOUND'))
      throw new BreachError({ rule: 'privacy', text: `The invitation for ${body.name} works twice.` });
  } else await visitor.api('POST /api/users/add', { body });
  profile.account = body.rank;
}

/** A computer refuses strangers once another has made its house private. Some then stay open until they join. */
async function checkClosed({ house, model }: World, computer: string): Promise<void> {
  const stranger = new Visitor(house.peer(computer).httpUrl);
  const read = (): Promise<unknown> => unlessRefused(stranger.api('GET /api/playlists'), 'FORBIDDEN');
  if (await read())
    throw new BreachError({
      rule: 'privacy',
      text: `A stranger reads playlists on ${computer}, which should be closed.`,
    });

  // The name and the day decide, because a random choice would change the seeded stories.
  if ((computer.length + model.day) % 2 === 0) return;
  await house.client(computer).api('POST /api/network/open');
  if (!(await read())) throw new BreachError({ rule: 'loss', text: `${computer} is still closed after staying open.` });
}

export const HOUSEHOLD_ACTIONS = {
  addHousehold: action({
    weight: 0,
    choices: (model) => unusedComputers(model),
    tell: ({ computer }) => `A household sets up ${computer}.`,
    async run(world, { computer }) {
      const { house, model } = world;
      const neighbours = openComputers(model);
      for (const neighbour of neighbours) {
        await house.stop(neighbour.name);
        neighbour.state = 'off';
      }
      const network = model.people.addHousehold();
      await install(world, computer, network);
      const said: string[] = [];
      for (const person of FAMILIES[network] ?? []) {
        const { name } = addProfile(model.householdOf(computer), [person], firstNameOf(person));
        const [playlist = ''] = model.people.unused('playlist', PLAYLISTS);
        const [song = ''] = model.people.unused('play', SONGS);
        await makePlaylist(world, { computer, person, name, playlist, isPrivate: false });
        await listen(world, { computer, person, name, song });
        said.push(`${person} makes "${playlist}", and plays and likes "${song}".`);
      }
      for (const { name } of neighbours) await switchOn(world, name);
      return said.join(' ');
    },
  }),

  addFamilyComputer: action({
    weight: 1,
    followUps: ['moveOut', 'openNetwork'],
    choices: (model) =>
      withEach(unusedComputers(model), 'neighbour', () =>
        model.online.flatMap(({ name, network }) => {
          const { joinCode, isReopened } = model.householdOf(name);
          return joinCode || (!isReopened && openComputers(model).every((one) => one.network === network)) ? name : [];
        }),
      ),
    tell: ({ computer, neighbour }) => `A new computer, ${computer}, joins the network of ${neighbour}.`,
    run: (world, { computer, neighbour }) => install(world, computer, world.model.computer(neighbour).network),
  }),

  closeNetwork: action({
    weight: 3,
    followUps: ['addAccounts'],
    choices: (model) =>
      computersThat(model, ({ name }) => {
        const { joinCode, isReopened } = model.householdOf(name);
        return !joinCode && !isReopened && isAllOn(model, name) && model.people.storingOpenNetwork.size === 0;
      }),
    tell: ({ computer }) =>
      `${computer} makes its network private, which closes any other computers until they follow.`,
    async run(world, { computer }) {
      const { house, model } = world;
      const household = model.householdOf(computer);
      const code = (await house.client(computer).api('POST /api/network/close')).code as string;
      household.joinCode = code;
      for (const { name } of model.othersOf(computer)) await checkClosed(world, name);

      for (const { name } of [model.computer(computer), ...model.othersOf(computer)]) {
        if (name !== computer) await house.client(name).api('POST /api/network/join', { body: { code } });
        household.founders.add(name);
        model.people.previousNetworks.delete(name);
      }
      await arrived(world, computer);
      // A computer that recognises its old network fetches what it had stored there, and connects again.
      for (const name of household.founders) await arrived(world, name);
    },
  }),

  addAccounts: action({
    weight: 4,
    followUps: ['makePlaylist', 'hidePlaylist', 'switchListening'],
    choices: (model) =>
      computersThat(model, ({ name }) => {
        const { joinCode, profiles } = model.householdOf(name);
        return joinCode !== undefined && profiles.some(({ account }) => !account);
      }),
    tell: ({ computer }) => `On ${computer}, everyone gets an account.`,
    async run(world, { computer }) {
      for (const profile of world.model.householdOf(computer).profiles)
        if (!profile.account) await addAccount(world, computer, profile, 'member');
    },
  }),

  inviteGuest: action({
    weight: 0.5,
    choices: (model) =>
      model.people.households.some(({ profiles }) => profiles.some(({ people }) => people.has(GUEST)))
        ? []
        : computersThat(model, ({ name }) => hasAccounts(model.householdOf(name))),
    tell: ({ computer }) => `On ${computer}, ${GUEST} gets a guest account.`,
    run: (world, { computer }) =>
      addAccount(world, computer, addProfile(world.model.householdOf(computer), [GUEST], firstNameOf(GUEST)), 'guest'),
  }),

  rename: action({
    weight: 4,
    followUps: ['moveIn', 'loadBackup', 'editInApp', 'uniteNetworks', 'restart'],
    choices: (model) =>
      withEach(peopleWho(model), 'newName', ({ name }) => NEW_NAMES.filter((other) => other !== name)),
    tell: (choice) => `${subject(choice)} wants to be called ${choice.newName}.`,
    async run(world, choice) {
      const { computer, name: from, newName: to } = choice;
      const profile = profileOf(world.model, choice);
      const visitor = await actAs(world, choice);
      const renaming = visitor.api('POST /api/profiles/rename', { body: { from, to } });
      if (world.model.householdOf(computer).profiles.some((other) => other !== profile && answersTo(other, to))) {
        if (!(await unlessRefused(renaming, 'EXISTS'))) return 'That name is taken.';
        throw new BreachError({ rule: 'privacy', text: `That succeeds, although ${to} means somebody else.` });
      }
      await renaming;
      profile.formerNames.add(from);
      profile.name = to;
      return undefined;
    },
  }),
};
