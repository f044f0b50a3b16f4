// Restoring one person or one playlist from a backup of everyone's data. What the others deleted has to stay deleted.
import { createReadStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { action, withEach } from '../../action.ts';
import { peopleWho, profileOf, subject } from '../actors.ts';
import { isKept, itemOf, OWN_DATA_ACTIONS, playlistsOf } from './own-data.ts';

export const PARTIAL_RESTORE_ACTIONS = {
  restorePart: action({
    weight: 4,
    followUps: ['recoverPlaylist', 'loadBackup', 'restart'],
    choices: (model) => withEach(playlistsOf(model, peopleWho(model), isKept), 'part', () => ['person', 'playlist']),
    tell: (choice) =>
      `${subject(choice)} deletes "${choice.playlist}" after a backup, and only that ${choice.part} is restored.`,
    async run(world, choice) {
      const { house, model } = world;
      const { computer, name, playlist, part } = choice;
      const client = house.client(computer);
      const file = join(house.folder, 'backup-for-part');
      await writeFile(file, await client.download('GET /api/backup'));
      const bystander = playlistsOf(model, peopleWho(model), isKept).find(
        (other) =>
          other.computer === computer && other.playlist !== playlist && (part === 'playlist' || other.name !== name),
      );
      for (const each of [choice, bystander]) if (each) await OWN_DATA_ACTIONS.dropPlaylist.run(world, each);

      const { people } = await client.upload('POST /api/backup/upload/preview', {}, createReadStream(file));
      const saved = people.find((one) => one.name === name)?.playlists.find((one) => one.name.startsWith(playlist));
      if (!saved) throw new Error(`the preview lacks the playlist: ${JSON.stringify(people)}`);
      const query = part === 'person' ? { only: name } : { playlist: saved.id };
      await client.upload('POST /api/backup/upload/part', { query }, createReadStream(file));
      Object.assign(itemOf(model, choice), { state: 'kept', isEdited: true });
      if (part === 'person') for (const item of profileOf(model, choice).items.values()) item.isEdited = true;
      return bystander && `${bystander.name} has deleted "${bystander.playlist}" meanwhile.`;
    },
  }),
};
