// Hiding, editing and unhiding albums and genres. Each song of the shelf has an album and a genre of its own name.
import { action, withEach, type World } from '../../action.ts';
import { actAs, type Actor, peopleWho, profileOf, subject } from '../actors.ts';
import { type Item, labelOf } from '../model.ts';
import { songIdOf, SONGS } from '../shelf.ts';

type Choice = Actor & { readonly song: string };

const KINDS = ['hidden album', 'hidden genre'] as const;

async function setHidden(world: World, choice: Choice, hidden: boolean): Promise<void> {
  const visitor = await actAs(world, choice);
  const query = { q: choice.song };
  const albums = (await visitor.api('GET /api/albums', { query })).albums.map(({ id }) => id);
  const genres = (await visitor.api('GET /api/genres', { query })).genres.map(({ id }) => id);
  await visitor.api('POST /api/hidden', { body: { profile: choice.name, albums, genres, hidden } });
}

export async function hideMusic(world: World, choice: Choice): Promise<void> {
  await setHidden(world, choice, true);
  for (const kind of KINDS) world.model.people.addItem(profileOf(world.model, choice), { kind, name: choice.song });
}

const withHiddenSongs = (model: World['model']): Choice[] =>
  withEach(peopleWho(model), 'song', (actor) =>
    [...profileOf(model, actor).items.values()].flatMap(({ kind, name, state }) =>
      kind === 'hidden genre' && state === 'kept' ? name : [],
    ),
  );

export const HIDDEN_ACTIONS = {
  hideMusic: action({
    weight: 0,
    choices: (model) => withEach(peopleWho(model), 'song', () => model.people.unused('hidden genre', SONGS)),
    tell: (choice) => `${subject(choice)} hides the album and the genre "${choice.song}".`,
    run: hideMusic,
  }),

  // Each edit gives the album a new id, which its hidden mark has to follow.
  editAlbumArtist: action({
    weight: 0,
    choices: withHiddenSongs,
    tell: (choice) => `${subject(choice)} edits the album artist of "${choice.song}" twice.`,
    async run(world, choice) {
      const visitor = await actAs(world, choice);
      const songs = [await songIdOf(world, choice.computer, choice.song)];
      for (const albumArtist of ['The Loggers', 'The Rangers'])
        await visitor.api('POST /api/corrections', { body: { profile: choice.name, songs, albumArtist } });
    },
  }),

  unhideMusic: action({
    weight: 0,
    choices: withHiddenSongs,
    tell: (choice) => `${subject(choice)} unhides the album and the genre "${choice.song}".`,
    async run(world, choice) {
      await setHidden(world, choice, false);
      const { items } = profileOf(world.model, choice);
      for (const kind of KINDS) (items.get(labelOf({ kind, name: choice.song })) as Item).state = 'removed';
    },
  }),
};
