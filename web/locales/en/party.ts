// Texts of party mode.
import { number, plural } from './intl.ts';

export const party = {
  title: 'Party',
  begin: 'Start a party',
  goThere: 'Go to party',
  isOn: 'There’s a party on',
  paused: 'The party is paused',
  enterTitle: 'Join the party',
  isAdded: (songs: number): string =>
    plural(songs, { one: 'Added to the party', other: `${number(songs)} songs added to the party` }),
  votesDecide: 'During a party, votes decide the order.',
  ended: 'The party has ended',
};
