// Faults in what a phone sends when it comes home.
import type { Mutation } from '../mutation.ts';

const file = 'lib/playback/homecoming.ts';

export const HOMECOMING_FAULTS: readonly Mutation[] = [
  {
    name: 'phone-replaces-queue-in-use',
    why: 'A phone that comes home replaces the music on a speaker.',
    patches: [{ file, find: 'used.has(id)', replace: 'false' }],
    trace: { file: 'playback/homecoming', claim: 'a phone never replaces a queue that another device uses' },
  },
  {
    name: 'queue-reshuffled-at-home',
    why: 'The upcoming songs change when a phone comes home.',
    patches: [{ file, find: 'place, isAdded', replace: "place: 'end', isAdded" }],
    trace: {
      file: 'playback/homecoming',
      claim: 'a snapshot keeps the order that the listener saw',
    },
  },
];
