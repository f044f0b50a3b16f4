import t from 'tap';
import { NINTH } from '../fixtures/released.ts';
import { options, upgradeFrom } from './away-parts/upgrade-story.ts';

t.test(`a private house of ${NINTH} loses nothing in the upgrade`, options, (t) => upgradeFrom(t, NINTH));
