import t from 'tap';
import { TENTH } from '../fixtures/released.ts';
import { options, upgradeFrom } from './away-parts/upgrade-story.ts';

t.test(`a private house of ${TENTH} loses nothing when its computers are updated one at a time`, options, (t) =>
  upgradeFrom(t, TENTH),
);
