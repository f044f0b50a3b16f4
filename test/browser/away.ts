// The listening tasks work on a phone that leaves home with the app open, judged by the sound. Only the long form
// presses every control, because away-table.ts already does that away from home.
import { isLong } from '../fixtures/effort.ts';
import { testTasks } from './away-parts/tasks-chromium.ts';
import { LEFT_WITH_APP_OPEN } from './away-parts/tasks.ts';

for (const state of LEFT_WITH_APP_OPEN) testTasks({ ...state, isShortened: !isLong });
