import t from 'tap';
import { EIGHTH } from '../fixtures/released.ts';
import { options, upgradeFrom } from './away-parts/upgrade-story.ts';

t.test(`a private house of ${EIGHTH} loses nothing in the upgrade`, options, (t) => upgradeFrom(t, EIGHTH));
