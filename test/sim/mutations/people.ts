// Faults that would expose someone's playlists or account, or lose their place in a book.
import type { Mutation } from '../mutation.ts';

export const PEOPLE: readonly Mutation[] = [
  {
    name: 'busier-computer-loosens-privacy',
    why: 'A playlist that was made private is shown again by a computer that had not heard of that.',
    patches: [
      {
        file: 'peer/user-data/base/privacy-choice.ts',
        find: 'isUnseen && choice.level > winner.level',
        replace: 'false',
      },
    ],
    trace: { file: 'user-data/privacy-choices', claim: 'the stricter of two choices made apart wins' },
  },
  {
    name: 'marks-without-songs',
    why: 'New marks store no songs, so they are lost with a name, or pass to other music that takes it.',
    patches: [{ file: 'peer/user-data/marks.ts', find: 'witnessesOf(library, thing.id)', replace: 'undefined' }],
    trace: { file: 'user-data/random-marks', claim: 'a mark stays on the music that was marked' },
  },
  {
    name: 'late-place-always-wins',
    why: 'A phone that returns home replaces a later place in a book with its own.',
    patches: [
      { file: 'lib/playback/progress.ts', find: 'return lateByMs !== undefined && ', replace: 'return false && ' },
    ],
    trace: {
      file: 'user-data/progress',
      claim: 'a late place is accepted only if it was heard after the latest place',
    },
  },
  {
    name: 'successor-names-itself',
    why: "Any computer can take the right to reset an owner's password.",
    patches: [
      { file: 'peer/http/routes/network.ts', find: "(await accountOf(call))?.rank !== 'owner'", replace: 'false' },
    ],
    trace: { file: 'user-data/retiring', claim: 'forget passes password resets on only for an owner' },
  },
];
