// Backups of everyone's data or of one person's, and restoring them at home or in another household.
import { createReadStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { MergedJson } from '../../../../lib/api/recovery.ts';
import { action, computersThat, withEach } from '../../action.ts';
import { actAs, peopleWho, profileOf, subject } from '../actors.ts';
import { restoreProfile } from '../merges.ts';
import { addProfile, answersTo, isSamePerson, type Profile } from '../model.ts';
import { learnNames } from './households.ts';

export const BACKUP_ACTIONS = {
  saveBackup: action({
    weight: 2,
    followUps: ['hidePlaylist', 'hidePlaylist', 'switchListening', 'rename'],
    choices: (model) => withEach(computersThat(model), 'file', () => [`backup-${model.people.backups.size + 1}`]),
    tell: ({ computer, file }) => `${computer} saves everyone's data as ${file}.`,
    async run({ house, model }, { computer, file }) {
      await writeFile(join(house.folder, file), await house.client(computer).download('GET /api/backup'));
      model.people.backups.set(file, structuredClone(model.householdOf(computer).profiles));
    },
  }),

  downloadOwnData: action({
    weight: 2,
    followUps: ['hidePlaylist', 'moveOut', 'moveIn', 'rename'],
    choices: (model) => withEach(peopleWho(model), 'file', () => [`backup-${model.people.backups.size + 1}`]),
    tell: (choice) => `${subject(choice)} downloads their own data as ${choice.file}.`,
    async run(world, choice) {
      const { house, model } = world;
      const response = await (
        await actAs(world, choice)
      ).send('GET /api/backup/profile', { query: { profile: choice.name } });
      await writeFile(join(house.folder, choice.file), response);
      model.people.backups.set(choice.file, [structuredClone(profileOf(model, choice))]);
    },
  }),

  loadBackup: action({
    weight: 4,
    followUps: ['addAccounts', 'undoImport', 'restart'],
    choices: (model) =>
      withEach(
        withEach(computersThat(model), 'file', () => [...model.people.backups.keys()]),
        'agrees',
        () => [false, true],
      ),
    tell: ({ computer, file }) => `${computer} restores ${file}.`,
    async run(world, { computer, file, agrees }) {
      const { house, model } = world;
      const household = model.householdOf(computer);
      const saved = model.people.backups.get(file) as readonly Profile[];
      const upload = (query: { ask?: boolean; profile?: string | undefined }): Promise<MergedJson> =>
        house.client(computer).upload('POST /api/backup/upload', { query }, createReadStream(join(house.folder, file)));
      const pairsIn = ({ people }: MergedJson) =>
        people.map(({ name, profile }) => ({
          from: saved.find((one) => one.name === name) as Profile,
          to: household.profiles.find((one) => answersTo(one, profile)),
          name: profile,
        }));

      // Whoever restores it knows who is who, and answers every question truthfully.
      let result = await upload({ ask: true });
      let profile: string | undefined;
      if (result.question === 'profile') {
        const [person] = saved as [Profile];
        profile = household.profiles.find((one) => isSamePerson(one, person))?.name ?? [...person.people][0];
        result = await upload({ ask: true, profile });
      }
      const { question } = result;
      if (question === 'accounts' && pairsIn(result).some(({ from, to }) => to && !isSamePerson(from, to)))
        return 'It asks about namesakes, and is cancelled.';
      if (question === 'exposed' && !agrees) return 'It warns that private data would be visible, and is cancelled.';
      if (question) result = await upload({ profile });

      await learnNames(world, computer);
      for (const { from, name, to: existing } of pairsIn(result)) {
        const to = existing ?? addProfile(household, from.people, name);
        if (!existing || profile) for (const root of from.roots) to.restoredFrom.add(root);
        restoreProfile(household, { from, to }, question === 'exposed');
      }
      await learnNames(world, computer);
      const names = result.people.map((one) => (one.name === one.profile ? one.name : `${one.name} as ${one.profile}`));
      return `${question ? `After a question about ${question === 'exposed' ? 'privacy' : 'names'}, it` : 'It'} restores ${names.join(', ') || 'nobody'}.`;
    },
  }),
};
