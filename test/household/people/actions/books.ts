// Listening to a book until its end.
import { action } from '../../action.ts';
import { actAs, peopleWho, profileOf, subject } from '../actors.ts';
import { BOOK, songIdOf } from '../shelf.ts';

export const BOOK_ACTIONS = {
  finishBook: action({
    weight: 0,
    choices: (model) => (model.people.unused('finish', [BOOK.title]).length > 0 ? peopleWho(model) : []),
    tell: (choice) => `${subject(choice)} finishes a book at home, and then their phone reports an earlier place.`,
    async run(world, choice) {
      const visitor = await actAs(world, choice);
      const song = await songIdOf(world, choice.computer, BOOK.title);
      const places = [
        { song, positionMs: BOOK.durationMs / 2 },
        { song, positionMs: BOOK.durationMs },
        { song, positionMs: BOOK.durationMs / 2, at: 0 },
      ];

      for (const place of places)
        await visitor.api('POST /api/bookmarks', { body: { profile: choice.name, places: [place], sentAt: 60_000 } });
      world.model.people.addItem(profileOf(world.model, choice), { kind: 'finish', name: BOOK.title });
    },
  }),
};
