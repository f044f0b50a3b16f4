// The listening tasks work on a phone that has left home, judged by the sound.
import { testTasks } from './away-parts/tasks-chromium.ts';
import { AWAY } from './away-parts/tasks.ts';

for (const state of AWAY) testTasks(state);
