// Actions in which a computer takes people's data to another network.
import type { Input } from '../../../../lib/api/request.ts';
import { action, computersThat, withEach, type World } from '../../action.ts';
import { stuck } from '../../checks.ts';
import type { Model } from '../../model.ts';
import { BreachError } from '../../rules.ts';
import { type Actor, peopleWho, profileOf, subject } from '../actors.ts';
import { earlierCopy, mergeBack, mergeProfile, opened, ownProfile, restoredCopies } from '../merges.ts';
import { answersTo, hasAccounts, type Household, isSamePerson, labelOf, type Profile, whoIs } from '../model.ts';
import { passwordOf, unlessRefused } from '../visitor.ts';
import { arrived, isAllOn, learnNames, openComputers } from './households.ts';

type JoinBody = NonNullable<Input<'POST /api/network/join'>['body']>;

const LUGGAGE = { everyone: "everyone's data", own: 'their own data' };
const ANSWERS = {
  none: 'Nobody is asked about namesakes.',
  honest: 'Those who are the same person confirm it.',
  careless: 'All namesakes with accounts are said to be the same, without their consent.',
};

/** A network keeps one computer on, unless the last one leaves. */
const canLeave = (model: Model, computer: string): boolean =>
  model.onlineOthersOf(computer).length > 0 || model.othersOf(computer).length === 0;

const movers = (model: Model): Actor[] =>
  peopleWho(model).filter(({ computer }) => canLeave(model, computer) && !model.householdOf(computer).isReopened);

async function moved(world: World, computer: string, network: number): Promise<void> {
  const { model } = world;
  const left = model.householdOf(computer);
  left.lastToLeave = computer;
  if (!left.joinCode && !left.founders.has(computer)) model.people.storingOpenNetwork.add(computer);
  model.people.previousNetworks.set(computer, model.computer(computer).network);
  model.computer(computer).network = network;
  await arrived(world, computer);
}

/** Joins as the command does in a script, or in a terminal, where it lists the namesakes before it brings anything. */
async function bring(
  world: World,
  choice: Actor & { readonly luggage: keyof typeof LUGGAGE; readonly answers: keyof typeof ANSWERS },
  network: number,
): Promise<string> {
  const { house, model } = world;
  const { computer, luggage, answers } = choice;
  const client = house.client(computer);
  const target = model.people.households[network] as Household;
  const travellers = luggage === 'own' ? [profileOf(model, choice)] : model.householdOf(computer).profiles;
  const source = model.householdOf(computer).profiles;
  const profile = luggage === 'own' ? choice.name : undefined;
  const join = (body: JoinBody) => client.api('POST /api/network/join', { body });
  const confirmed = new Map<Profile, Profile>();

  let result = await join({ code: target.joinCode, ...(answers === 'none' && { bring: true, profile }) });
  await moved(world, computer, network);
  if (answers !== 'none') {
    const { namesakes } = await client.api('GET /api/network/preview', { query: { action: 'bring', profile } });
    for (const { name, namesake } of namesakes) {
      const from = travellers.find((one) => one.name === name) as Profile;
      const to = profileOf(model, { computer, name: namesake });
      if (answers === 'honest' && isSamePerson(from, to) && !confirmed.has(from)) confirmed.set(from, to);
      if (
        answers === 'careless' &&
        to.account &&
        (await unlessRefused(join({ bring: true, profile, same: [{ name, as: namesake }] }), 'FORBIDDEN'))
      )
        throw new BreachError({
          rule: 'privacy',
          text: `${whoIs(to)} gets the data of ${whoIs(from)} without consent.`,
        });
    }
    const same = [...confirmed].map(([{ name }, to]) => ({ name, as: to.name, password: passwordOf(to) }));
    result = await join({ bring: true, profile, same });
    await arrived(world, computer);
  }

  const listed = await client.api('GET /api/profiles');
  const newNames = new Map(result.namesakes?.map(({ name, newName }) => [name, newName]));
  const transfers = travellers.map((from) => {
    const name = newNames.get(from.name) ?? from.name;
    const isNew = listed.some((one) => one.name === name && !target.profiles.some(({ id }) => id === one.id));
    const copies = restoredCopies(target, from).filter((one) => isSamePerson(one, from));
    // A backup may have reached a profile by way of other backups and moves, which the model doesn't follow.
    const own = target.profiles.filter((one) => isSamePerson(one, from));
    const present = earlierCopy(target, from) ?? copies[0] ?? own.find((one) => answersTo(one, name)) ?? own[0];
    const known = confirmed.get(from) ?? (isNew ? undefined : present);
    // A move doesn't ask about a profile that two people share, or that an earlier move has given to someone.
    const twin = copies.find(
      (one) => one.people.size === 1 && from.people.size === 1 && !earlierCopy({ ...target, profiles: source }, one),
    );
    if (answers === 'honest' && twin && !known && !earlierCopy(target, from))
      throw new BreachError({ rule: 'loss', text: `${whoIs(from)} is both "${twin.name}" and "${name}" there.` });
    return { from, to: known ?? ownProfile(target, from, name) };
  });
  for (const transfer of transfers) mergeProfile(target, transfer);
  await learnNames(world, computer);
  return transfers.map(({ from, to }) => `${whoIs(from)} is "${to.name}" there.`).join(' ');
}

/** A restore or a move may be stricter than the model demands, and `house open` then leaves more out. */
async function learnPrivacy({ house, model }: World, computer: string): Promise<void> {
  const client = house.client(computer);
  for (const profile of model.householdOf(computer).profiles) {
    const query = { profile: profile.name };
    profile.isListeningPrivate ||= (await client.api('GET /api/privacy', { query })).privateListening;
    for (const { name, visibility } of await client.api('GET /api/playlists', { query })) {
      const item = profile.items.get(labelOf({ kind: 'playlist', name }));
      if (item) item.isPrivate ||= visibility === 'private';
    }
  }
}

export const MOVE_ACTIONS = {
  moveIn: action({
    weight: 5,
    followUps: ['addAccounts', 'addAccounts', 'goBack', 'restart', 'loadBackup'],
    choices(model) {
      const hostsOf = ({ computer }: Actor): string[] =>
        model.online.flatMap(({ name, network }) =>
          network !== model.computer(computer).network && model.householdOf(name).joinCode ? name : [],
        );
      const moves = withEach(withEach(movers(model), 'host', hostsOf), 'luggage', () => ['everyone', 'own']);
      return withEach(moves, 'answers', () => ['none', 'honest', 'careless']);
    },
    tell: (choice) =>
      `${subject(choice)} joins the network of ${choice.host}, and brings ${LUGGAGE[choice.luggage]}. ${ANSWERS[choice.answers]}`,
    run: (world, choice) => bring(world, choice, world.model.computer(choice.host).network),
  }),

  moveOut: action({
    weight: 1,
    followUps: ['addAccounts', 'addAccounts', 'moveIn', 'goBack'],
    choices: (model) => withEach(movers(model), 'luggage', () => ['everyone', 'own']),
    tell: (choice) => `${subject(choice)} starts a new private network, and brings ${LUGGAGE[choice.luggage]}.`,
    run: (world, choice) =>
      bring(
        world,
        { ...choice, answers: 'none' },
        world.model.people.addHousehold({ joinCode: world.house.newJoinCode() }),
      ),
  }),

  openNetwork: action({
    weight: 3,
    followUps: ['goBack', 'goBack', 'restart', 'listen', 'loadBackup'],
    choices: (model) =>
      withEach(movers(model), 'consent', ({ computer }) =>
        openComputers(model).length === 0 &&
        !model.people.storingOpenNetwork.has(computer) &&
        hasAccounts(model.householdOf(computer))
          ? ['nobody', 'only that person', 'everyone']
          : [],
      ),
    tell: (choice) => `${subject(choice)} runs network open, and ${choice.consent} agrees to show private data.`,
    async run(world, choice) {
      const { house, model } = world;
      const { computer, name, consent } = choice;
      const home = model.householdOf(computer);
      await learnPrivacy(world, computer);
      const body = consent === 'nobody' ? {} : { self: name, exposeOthers: consent === 'everyone' };
      await house.client(computer).api('POST /api/network/open', { body });
      await moved(world, computer, model.people.addHousehold({ isReopened: true }));
      if (!home.founders.has(computer)) return 'It had only joined with a code, so it takes nothing along.';
      const { profiles, founders } = model.householdOf(computer);
      founders.add(computer);
      profiles.push(...home.profiles.map((one) => opened(one, consent === 'everyone' || one.name === body.self)));
      return undefined;
    },
  }),

  goBack: action({
    weight: 4,
    followUps: ['hidePlaylist', 'rename', 'moveIn', 'restart'],
    choices: (model) =>
      computersThat(model, ({ name }) => {
        const previous = model.people.previousNetworks.get(name) ?? -1;
        const { joinCode, lastToLeave } = model.people.households[previous] ?? {};
        const isUpToDate = lastToLeave === name || model.online.some(({ network }) => network === previous);
        return joinCode !== undefined && isUpToDate && canLeave(model, name);
      }),
    tell: ({ computer }) => `${computer} runs network back.`,
    async run(world, { computer }) {
      const { house, model } = world;
      const { isReopened, founders, profiles } = model.householdOf(computer);
      await house.client(computer).api('POST /api/network/back');
      await moved(world, computer, model.people.previousNetworks.get(computer) as number);
      if (!isReopened || !founders.has(computer)) return;
      for (const profile of profiles) mergeBack(model.householdOf(computer), profile);
      await learnNames(world, computer);
    },
  }),

  uniteNetworks: action({
    weight: 4,
    followUps: ['closeNetwork', 'closeNetwork', 'restart'],
    choices(model) {
      const open = openComputers(model).filter(({ name, state }) => state === 'on' && isAllOn(model, name));
      return open.flatMap((one) =>
        open.flatMap((other) => (one.network === other.network ? [] : { computer: one.name, host: other.name })),
      );
    },
    tell: ({ computer, host }) => `${computer} merges its open network with that of ${host}.`,
    async run(world, { computer, host }) {
      const { house, model } = world;
      const client = house.client(computer);
      const source = model.householdOf(computer);
      const target = model.householdOf(host);
      const { id } = await house.client(host).api('GET /api/network');
      await house.time.until(async () =>
        (await client.api('GET /api/network')).apart.length > 0 ? [] : stuck(`${computer} doesn't notice ${host}.`),
      );
      const { people: listed } = await client.api('GET /api/network/preview', { query: { action: 'merge', id } });
      await client.api('POST /api/network/join', { body: { code: id } });
      for (const one of [...model.othersOf(computer), model.computer(computer)])
        one.network = model.computer(host).network;
      for (const from of source.profiles.splice(0)) {
        // Going on after the list is the consent to share a profile.
        const to = target.profiles.find((one) => one.id === from.id && listed.some((name) => answersTo(one, name)));
        if (to) mergeProfile(target, { from, to });
        else target.profiles.push(from);
      }
      await arrived(world, computer);
      await learnNames(world, computer);
      return `It first lists ${listed.join(', ')}.`;
    },
  }),
};
