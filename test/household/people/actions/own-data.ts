// Actions of a person on their own playlists and listening.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PlaylistId } from '../../../../lib/ids.ts';
import { action, withEach, type World } from '../../action.ts';
import type { Model } from '../../model.ts';
import { accountHolders, actAs, type Actor, peopleWho, profileOf, subject } from '../actors.ts';
import { type Item, labelOf } from '../model.ts';
import { songIdOf, SONGS } from '../shelf.ts';
import { hideMusic } from './hidden.ts';

export const PLAYLISTS =
  'Autumn Ballads Commute Dancing Diary Focus Gym Holiday Lullabies Morning Night Rain Sleep Summer Walks Winter'.split(
    ' ',
  );

type PlaylistChoice = Actor & { readonly playlist: string };

export const playlistsOf = (model: Model, actors: readonly Actor[], holds: (item: Item) => boolean): PlaylistChoice[] =>
  withEach(actors, 'playlist', (actor) =>
    [...profileOf(model, actor).items.values()].flatMap((item) =>
      item.kind === 'playlist' && holds(item) ? item.name : [],
    ),
  );

export const isKept = ({ state }: Item): boolean => state === 'kept';

export const itemOf = (model: Model, choice: PlaylistChoice): Item =>
  profileOf(model, choice).items.get(labelOf({ kind: 'playlist', name: choice.playlist })) as Item;

export async function openPlaylist(world: World, choice: PlaylistChoice) {
  const visitor = await actAs(world, choice);
  const own = await visitor.api('GET /api/playlists', { query: { profile: choice.name } });
  const { id, isFollowing } = own.find(({ name }) => name.startsWith(choice.playlist)) ?? {};
  return { visitor, params: { id: id as PlaylistId }, isFollowing, item: itemOf(world.model, choice) };
}

export async function setVisibility(
  world: World,
  choice: PlaylistChoice,
  visibility: 'private' | 'visible',
): Promise<void> {
  const { visitor, params, item } = await openPlaylist(world, choice);
  await visitor.api('POST /api/playlists/:id/visibility', { params, body: { profile: choice.name, visibility } });
  item.isPrivate = visibility === 'private';
  item.isEdited = true;
}

export async function setListening(world: World, choice: Actor & { readonly isPrivate: boolean }): Promise<void> {
  const body = { profile: choice.name, privateListening: choice.isPrivate };
  await (await actAs(world, choice)).api('POST /api/privacy', { body });
  profileOf(world.model, choice).isListeningPrivate = choice.isPrivate;
}

/** Writes a playlist file into the computer's music folder. @returns the request that follows it */
function followedFile({ house }: World, { computer, name: profile, playlist }: PlaylistChoice) {
  const path = join(house.homeOf(computer).music, `${playlist}.m3u`);
  writeFileSync(path, `${SONGS[0]}.wav\n`);
  return { body: { profile, path, follow: true } };
}

/** Every other shared playlist follows a file, so that moves, backups and deletions meet both sorts. */
export async function makePlaylist(
  world: World,
  choice: PlaylistChoice & { readonly isPrivate: boolean },
): Promise<void> {
  const { computer, name: profile, playlist: name, isPrivate } = choice;
  const songs = [await songIdOf(world, computer, SONGS[0] as string)];
  const body = { profile, name, songs, ...(isPrivate && { visibility: 'private' as const }) };
  const visitor = await actAs(world, choice);
  const fileOn = !isPrivate && PLAYLISTS.indexOf(name) % 2 === 0 ? computer : undefined;
  const { id } = fileOn
    ? await visitor.api('POST /api/playlists/import', followedFile(world, choice))
    : await visitor.api('POST /api/playlists', { body });
  // The folder has the playlist's name, so that the checks recognise it.
  await visitor.api('POST /api/playlists/placements', { body: { profile, playlists: [id], folder: name } });
  await visitor.api('POST /api/hidden', { body: { profile, playlists: [id], hidden: true } });
  const source = { name, href: `/playlists/${id}` };
  await visitor.api('POST /api/queues/:person/:id', { params: { person: profile, id }, body: { songs, source } });
  world.model.people.addItem(profileOf(world.model, choice), { kind: 'playlist', name, isPrivate, fileOn });
}

export async function listen(world: World, choice: Actor & { readonly song: string }): Promise<void> {
  const visitor = await actAs(world, choice);
  const song = await songIdOf(world, choice.computer, choice.song);
  await visitor.api('POST /api/plays', { body: { profile: choice.name, song, listenedMs: 60_000 } });
  await visitor.api('POST /api/stars', { body: { profile: choice.name, songs: [song], starred: true } });
  for (const kind of ['play', 'like'] as const)
    world.model.people.addItem(profileOf(world.model, choice), { kind, name: choice.song });
  await hideMusic(world, choice);
}

export const OWN_DATA_ACTIONS = {
  makePlaylist: action({
    weight: 3,
    followUps: ['saveBackup', 'editInApp', 'moveIn', 'openNetwork'],
    choices: (model) =>
      withEach(peopleWho(model), 'playlist', () => model.people.unused('playlist', PLAYLISTS)).map((choice) => ({
        ...choice,
        isPrivate: profileOf(model, choice).account !== undefined,
      })),
    tell: (choice) =>
      `${subject(choice)} makes the ${choice.isPrivate ? 'private ' : ''}playlist "${choice.playlist}", ` +
      'and files, hides and starts it.',
    run: makePlaylist,
  }),

  hidePlaylist: action({
    weight: 3,
    followUps: ['dropPlaylist', 'dropPlaylist', 'editInApp', 'loadBackup', 'goBack'],
    choices: (model) => playlistsOf(model, accountHolders(model), (item) => isKept(item) && !item.isPrivate),
    tell: (choice) => `${subject(choice)} makes "${choice.playlist}" private.`,
    run: (world, choice) => setVisibility(world, choice, 'private'),
  }),

  sharePlaylist: action({
    weight: 1,
    followUps: ['saveBackup', 'loadBackup'],
    choices: (model) => playlistsOf(model, accountHolders(model), (item) => isKept(item) && item.isPrivate),
    tell: (choice) => `${subject(choice)} makes "${choice.playlist}" visible.`,
    run: (world, choice) => setVisibility(world, choice, 'visible'),
  }),

  dropPlaylist: action({
    weight: 2,
    followUps: ['loadBackup', 'loadBackup', 'recoverPlaylist', 'openNetwork'],
    choices: (model) => playlistsOf(model, peopleWho(model), isKept),
    tell: (choice) => `${subject(choice)} deletes "${choice.playlist}".`,
    async run(world, choice) {
      const { visitor, params, item } = await openPlaylist(world, choice);
      await visitor.api('POST /api/playlists/:id/delete', { params, body: { profile: choice.name } });
      item.state = 'removed';
    },
  }),

  recoverPlaylist: action({
    weight: 1,
    choices: (model) => playlistsOf(model, peopleWho(model), ({ state }) => state === 'removed'),
    tell: (choice) => `${subject(choice)} restores "${choice.playlist}" from the trash.`,
    async run(world, choice) {
      const visitor = await actAs(world, choice);
      const deleted = await visitor.api('GET /api/playlists/deleted');
      const found = deleted.find(({ name, owner }) => name === choice.playlist && owner === choice.name);
      if (!found) return "It isn't there.";
      await visitor.api('POST /api/playlists/:id/restore', { params: { id: found.id as PlaylistId } });
      Object.assign(itemOf(world.model, choice), { state: 'kept', isEdited: true });
      return undefined;
    },
  }),

  leaveOutOfShuffle: action({
    weight: 0,
    choices: (model) => playlistsOf(model, peopleWho(model), isKept),
    tell: (choice) =>
      `${subject(choice)} hides the computer and "${choice.playlist}" from shuffle, then deletes and restores it.`,
    async run(world, choice) {
      const { house, model } = world;
      const { visitor, params, item } = await openPlaylist(world, choice);
      const query = { profile: choice.name };
      const known = await house.client(choice.computer).api('GET /api/computers');
      const computers = known.flatMap(({ id, name, online }) => (online && name === choice.computer ? id : []));
      await visitor.api('POST /api/hidden', { body: { ...query, computers, playlists: [params.id], hidden: true } });
      await visitor.api('POST /api/playlists/:id/delete', { params, body: query });
      const restored = await visitor.api('POST /api/playlists/:id/restore', { params });
      item.isEdited = true;
      for (const { name } of [model.computer(choice.computer), ...model.onlineOthersOf(choice.computer)]) {
        await house.time.until(async () => {
          const { hidden } = await house.client(name).api('GET /api/hidden', { query });
          const areHidden = [...computers, restored.id].every((id) => hidden.some((one) => one.id === id));
          return areHidden ? [] : [{ rule: 'loss', text: `On ${name}, the computer or playlist is no longer hidden.` }];
        });
      }
      // The model has no hidden computers.
      await visitor.api('POST /api/hidden', { body: { ...query, computers, hidden: false } });
    },
  }),

  editInApp: action({
    weight: 2,
    followUps: ['undoImport', 'restart'],
    choices: (model) => playlistsOf(model, accountHolders(model), isKept),
    tell: (choice) => `${subject(choice)} adds a song to "${choice.playlist}" in an app that always sends public=true.`,
    async run(world, choice) {
      const { computer, name } = choice;
      const { visitor, params, item, isFollowing } = await openPlaylist(world, choice);
      if (isFollowing) await visitor.api('POST /api/playlists/:id/detach', { params });
      const { password } = await visitor.api('POST /api/users/app-password', { body: { user: name, label: 'Phone' } });
      // An app keeps the name that it was set up with.
      const [user = name] = profileOf(world.model, choice).formerNames;
      const login = { u: user, p: password, v: '1.16.1', c: 'household', f: 'json' };
      const songIdToAdd = `so-${await songIdOf(world, computer, SONGS[1] as string)}`;
      const query = new URLSearchParams({ ...login, playlistId: `pl-${params.id}`, songIdToAdd, public: 'true' });
      const response = await (await fetch(`${world.house.peer(computer).httpUrl}/rest/updatePlaylist?${query}`)).text();
      if (!response.includes('"status":"ok"')) throw new Error(response);
      item.importId = undefined;
    },
  }),

  listen: action({
    weight: 2,
    followUps: ['switchListening', 'undoImport', 'goBack'],
    choices: (model) => withEach(peopleWho(model), 'song', () => model.people.unused('play', SONGS)),
    tell: (choice) => `${subject(choice)} plays and likes "${choice.song}", and hides its album and genre.`,
    run: listen,
  }),

  switchListening: action({
    weight: 3,
    followUps: ['rename', 'moveIn', 'openNetwork', 'loadBackup'],
    choices: (model) =>
      accountHolders(model).map((actor) => ({ ...actor, isPrivate: !profileOf(model, actor).isListeningPrivate })),
    tell: (choice) =>
      `${subject(choice)} ${choice.isPrivate ? 'makes their listening private' : 'shares their listening again'}.`,
    run: setListening,
  }),
};
