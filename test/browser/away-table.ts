// Every listening task works on a phone that opens the app away from home, judged by the sound. This is the hardest
// state, because the app has only what it stored.
import { testTasks } from './away-parts/tasks-chromium.ts';
import { OPENED_AWAY } from './away-parts/tasks.ts';

testTasks(OPENED_AWAY);
