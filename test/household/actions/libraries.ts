// Actions on named libraries.
import { renameSync } from 'node:fs';
import { dirname } from 'node:path';
import { action, withEach, type World } from '../action.ts';
import { COPYING_MS } from '../checks.ts';
import { takeAway } from '../drill.ts';
import { BreachError } from '../rules.ts';
import { switchOn } from './computers.ts';
import { fileOf, intactFiles } from './files.ts';

const LIBRARY = 'Kids';

async function isInLibrary({ house, model }: World, { computer, song }: { computer: string; song: string }) {
  const isListedOn = async (name: string): Promise<boolean> => {
    const { libraries } = await house.client(name).api('GET /api/libraries');
    const library = libraries.find((one) => one.name === LIBRARY)?.id;
    if (library === undefined) return false;

    const { songs } = await house.client(name).api('GET /api/songs', { query: { library, q: song } });
    return songs.some(({ title }) => title === song);
  };
  const names = [computer, ...model.onlineOthersOf(computer).map(({ name }) => name)];
  return house.time.within(COPYING_MS, async () => (await Promise.all(names.map(isListedOn))).every(Boolean));
}

export const LIBRARY_ACTIONS = {
  renameLibraryFolder: action({
    weight: 0,
    choices: (model) => withEach(intactFiles(model), 'isStopped', () => [false, true]),
    tell: ({ computer, song, isStopped }) =>
      `The folder of "${song}" on ${computer} becomes a library, and is renamed${isStopped ? ' overnight' : ''}.`,
    async run(world, choice) {
      const { house, model } = world;
      const { computer, song, isStopped } = choice;
      const path = dirname(fileOf(model, choice).path);
      const body = { path, name: LIBRARY };
      await house.time.during(house.client(computer).api('POST /api/folders/library', { body }));

      const renamed = `${path} renamed`;
      if (isStopped) await takeAway(world, computer, 'stop');
      renameSync(path, renamed);
      if (isStopped) await switchOn(world, computer);
      await house.rescan(computer);

      // The library keeps its songs while it looks for its folder, so only the folder shows that it has followed.
      const hasFollowed = await house.time.within(COPYING_MS, async () => {
        const folders = await house.client(computer).api('GET /api/folders');
        return folders.some(({ libraries = [] }) => libraries.some((one) => one.path === renamed));
      });
      if (!hasFollowed || !(await isInLibrary(world, choice)))
        throw new BreachError({ rule: 'loss', text: `"${song}" has left the library ${LIBRARY}.` });
    },
  }),
};
