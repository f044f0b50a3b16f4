// The listening tasks of away-table.ts work at home too.
import tap from 'tap';
import { toneHouse } from './away-parts/phone-music.ts';
import { Phone } from './away-parts/phone.ts';
import { driverOf, OPTIONS, testTasks } from './away-parts/tasks-chromium.ts';
import { runSampleTasks } from './away-parts/tasks-sample.ts';
import { AT_HOME } from './away-parts/tasks.ts';

testTasks(AT_HOME);

void tap.test('the sample tune of an empty library plays at home only', OPTIONS, async (t) => {
  const phone = await Phone.start(t, await toneHouse(t, []));
  await runSampleTasks(t, driverOf(phone), phone.link);
  t.strictSame(phone.errors, [], 'no page throws');
});
