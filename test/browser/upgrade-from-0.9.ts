import t from 'tap';
import { NINTH } from '../fixtures/released.ts';
import { options, upgradeFrom } from './away-parts/upgrade-story.ts';

t.test(`a private house of ${NINTH} loses nothing when its computers are updated one at a time`, options, (t) =>
  upgradeFrom(t, NINTH),
);
