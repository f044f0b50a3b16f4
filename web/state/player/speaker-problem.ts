// Watches the speaker that this page's music is on, and reports its problems.
import { computed, effect, signal } from '@preact/signals';
import { pollWhileVisible } from '../../api/visibility.ts';
import { showToast } from '../../components/toast.tsx';
import { activeDevices } from './shared-queue.ts';
import { refreshDevices, devices, nameOfDevice, speakerProblem } from './devices.ts';
import { devicePicker as words } from '../../locales/later-texts.ts';

/** Only the computers that see a speaker send an event when its volume or its problem changes. */
const POLL_MS = 3_000;

/** A speaker that fails may be taken out of the queue before its problem is known here. */
const lastSounding = signal(activeDevices.peek());
effect(() => {
  if (activeDevices.value.length > 0) lastSounding.value = activeDevices.value;
});

const speaker = computed(() =>
  devices.value.find(({ id, type }) => type === 'speaker' && lastSounding.value.includes(id)),
);
const isWatching = computed(() => speaker.value !== undefined);

effect(() => {
  const device = speaker.value;
  if (!device?.problem) return void (speakerProblem.value = undefined);
  const name = nameOfDevice(device);
  const problem = words.problem(device.problem, device.problemCode);
  speakerProblem.value = problem.includes(name) ? problem : `${name}: ${problem}`;
});

effect(() => (isWatching.value ? pollWhileVisible(refreshDevices, POLL_MS) : undefined));

effect(() => {
  if (speakerProblem.value !== undefined) showToast(speakerProblem.value);
});
