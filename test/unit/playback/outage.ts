// The listeners, speakers and alarms that depend on one computer.
import t from 'tap';
import type { DeviceId, PeerId } from '../../../lib/ids.ts';
import type { Activity } from '../../../peer/playback/activity.ts';
import { affectedListeners, strandedAlarms, strandedSpeakers } from '../../../peer/playback/outage.ts';
import type { Alarm } from '../../../peer/user-data/alarms/alarm-records.ts';

const LAPTOP = 'laptop' as PeerId;
const DESK = 'desk' as PeerId;
const speaker = (id: string) => ({ id, type: 'speaker' });
const listener = (player: string, isHere: boolean) => ({ player, person: 'Anna', song: 'song', isHere });

const ACTIVITIES = new Map<PeerId, unknown>([
  [
    LAPTOP,
    {
      sends: [],
      devices: [
        speaker('built-in'),
        speaker('shared'),
        { id: 'tab', type: 'computer' },
        { id: 'phone', type: 'phone' },
      ],
      listeners: [
        ...['built-in', 'tab', 'phone'].map((player) => listener(player, true)),
        ...['shared', 'music app'].map((player) => listener(player, false)),
      ],
    },
  ],
  [DESK, { sends: [], devices: [speaker('shared')], listeners: [listener('bystander', true)] }],
]) as ReadonlyMap<PeerId, Activity>;

t.test('browsers and shared speakers move to another computer, if it has the song and can be reached', async (t) => {
  const affected = (providers: readonly string[], canFailOver: boolean) =>
    affectedListeners(LAPTOP, ACTIVITIES, { providersOf: () => providers, canFailOver });
  const playing = (...args: Parameters<typeof affected>): string[] =>
    affected(...args).flatMap(({ player, silent }) => (silent ? [] : player));
  t.strictSame(playing([LAPTOP, DESK], true), ['tab', 'phone', 'shared']);
  t.strictSame(playing([LAPTOP, DESK], false), ['shared']);
  t.strictSame(playing([LAPTOP], true), []);
  t.strictSame(
    affected([DESK], true).flatMap(({ player, local }) => (local ? player : [])),
    ['tab'],
  );
});

t.test('an alarm depends on a computer if it is on, and would lose both its speaker and its fallback', async (t) => {
  t.strictSame(strandedSpeakers(LAPTOP, ACTIVITIES), ['built-in']);
  t.strictSame(strandedSpeakers(DESK, ACTIVITIES), []);
  const daily = { time: '07:00', timeZone: 'UTC', days: [1], isOn: true, setAtMs: 0, fallback: null };
  const alarms = Object.entries({
    stranded: { device: 'built-in' },
    'on its fallback': { device: 'unplugged', fallback: 'built-in' as DeviceId },
    'has a fallback': { device: 'built-in', fallback: 'shared' },
    'turned off': { device: 'built-in', isOn: false },
    'has rung once': { device: 'built-in', days: [] },
    'cannot ring anyway': { device: 'unplugged' },
  }).map(([id, alarm]) => ({ ...daily, id, ...alarm }) as unknown as Alarm);
  t.strictSame(
    strandedAlarms(LAPTOP, ACTIVITIES, { alarms, now: 1e9 }).map(({ id }) => id),
    ['stranded', 'on its fallback'],
  );
});
