// Looks at every network through the eyes of each of its people, and applies the rules to what they see.
import type { World } from '../action.ts';
import { synced } from '../checks.ts';
import { type Breach, BreachError } from '../rules.ts';
import { type Item, labelOf, type Profile } from './model.ts';
import { leaks, type PersonalView, type Sighting, wrongItems } from './rules.ts';
import { BOOK } from './shelf.ts';
import { unlessRefused, visit, type Visitor } from './visitor.ts';

/** Enough for the latest steps. Earlier events were checked after theirs. */
const LOG_EVENTS = 20;

/** A playlist gets a suffix if its name is taken. */
const sighting = (kind: Item['kind'], shown = '', names: readonly string[] = []): Sighting => ({
  label: labelOf({ kind, name: shown.split(/[ -]/)[0] as string }),
  names,
});

async function listeningOf(visitor: Visitor, names: readonly [string, ...string[]]): Promise<Sighting[]> {
  const query = { profile: names[0] };
  const liked = await unlessRefused(visitor.api('GET /api/stars', { query }), 'FORBIDDEN');
  const played = await unlessRefused(visitor.api('GET /api/plays', { query }), 'FORBIDDEN');
  const recent = await unlessRefused(visitor.api('GET /api/history/recent', { query }), 'FORBIDDEN');
  const placed = await unlessRefused(visitor.api('GET /api/playlists/placements', { query }), 'FORBIDDEN');
  const alarms = await unlessRefused(visitor.api('GET /api/alarms', { query }), 'FORBIDDEN');
  const progress = await unlessRefused(visitor.api('GET /api/bookmarks', { query }), 'FORBIDDEN');
  const hidden = await unlessRefused(visitor.api('GET /api/hidden', { query }), 'FORBIDDEN');
  const wishlist = await unlessRefused(visitor.api('GET /api/wishlist', { query }), 'FORBIDDEN');
  // An imported play is on the wishlist until its song arrives, and then in the history.
  const waiting = (wishlist?.albums ?? []).flatMap(({ songs }) => songs.map((song) => ({ song, plays: song.plays })));
  return [
    ...(hidden?.hidden ?? []).map(({ what, name }) =>
      what === 'playlist' ? sighting(what, name) : sighting(`hidden ${what}` as Item['kind'], name, names),
    ),
    ...(progress?.finished ?? []).map(() => sighting('finish', BOOK.title, names)),
    ...(alarms ?? []).map(({ time }) => sighting('alarm', time, names)),
    ...(recent?.sources ?? []).map(({ name }) => sighting('playlist', name)),
    ...(placed ?? []).flatMap(({ folder }) => (folder ? sighting('playlist', folder) : [])),
    ...(liked?.stars ?? []).map(({ song }) => sighting('like', song?.title, names)),
    ...[...(played?.plays ?? []), ...waiting].flatMap(({ song, plays }) =>
      Array.from({ length: plays }, () => sighting('play', song?.title, names)),
    ),
  ];
}

/** @param skipped the names whose listening is not asked for */
async function sightingsOf(visitor: Visitor, skipped: readonly string[]): Promise<Sighting[]> {
  const [profiles, playlists, deleted = [], { events }] = await Promise.all([
    visitor.api('GET /api/profiles'),
    visitor.api('GET /api/playlists'),
    unlessRefused(visitor.api('GET /api/playlists/deleted'), 'FORBIDDEN'),
    visitor.api('GET /api/log', { query: { last: LOG_EVENTS, names: true, kinds: 'playlist,star,play,hidden' } }),
  ]);
  const allNames = profiles.map(({ name, formerNames = [] }) => [name, ...formerNames] as const);
  const namesOf = (owner: string) => allNames.find(([name]) => name === owner);
  return [
    ...playlists.map(({ name, owner }) => sighting('playlist', name, namesOf(owner))),
    ...(
      await Promise.all(allNames.flatMap((names) => (skipped.includes(names[0]) ? [] : listeningOf(visitor, names))))
    ).flat(),
    ...deleted.map(({ name }) => sighting('playlist', name)),
    ...events.flatMap(({ kind, names = {}, what, album, genre }) => {
      const name = album ?? genre;
      if (what === 'playlist') return names['playlist'] ? sighting(what, names['playlist']) : [];
      if (kind === 'hidden') return name ? sighting(`hidden ${String(what)}` as Item['kind'], String(name)) : [];
      const shown = names[kind === 'playlist' ? 'playlist' : 'song'];
      return shown ? sighting(kind === 'star' ? 'like' : (kind as Item['kind']), shown) : [];
    }),
  ];
}

/** @param account undefined to look on behalf of everyone who has none */
async function check(world: World, computer: string, account: Profile | undefined): Promise<Breach[]> {
  const household = world.model.householdOf(computer);
  const viewer = account ?? (household.joinCode ? "the computer's login" : 'a stranger');
  // Shared listening is the same for everyone, so it is only fetched without an account.
  const skipped = household.profiles.flatMap((one) =>
    account && one !== account && !one.isListeningPrivate ? one.name : [],
  );
  const view: PersonalView = {
    computer,
    viewer,
    sightings: await sightingsOf(await visit(world, computer, account), skipped),
  };
  // Missing data may still arrive, but a leak can't be put right by waiting.
  const [leak] = leaks(household, view);
  if (leak) throw new BreachError(leak);
  return (account ? [account] : household.profiles).flatMap((profile) => wrongItems(profile, view));
}

/** People take turns at the computers of their network. @throws BreachError */
export async function checkPeople(world: World, turn: number): Promise<void> {
  const { house, model } = world;
  await synced(world);
  await house.time.until(async () => {
    const breaches: Breach[] = [];
    for (const [network, { profiles }] of model.people.households.entries()) {
      const computers = model.online.filter((computer) => computer.network === network);
      for (const [i, account] of [...profiles.filter((profile) => profile.account), undefined].entries()) {
        const computer = computers[(turn + i) % computers.length];
        if (computer) breaches.push(...(await check(world, computer.name, account)));
      }
    }
    return breaches;
  });
}
