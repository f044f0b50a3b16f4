// The names and volumes of the playback devices.
import { computed, effect, signal } from '@preact/signals';
import type { DeviceJson } from '../../../lib/api/playback.ts';
import { api, type BodyOf } from '../../api/client.ts';
import { afterPlayingChanges, changes, reconnections } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { isGuest, hasAccess } from '../../api/session.ts';
import { device as here, latencyMs } from '../../api/this-device.ts';
import { nameOf } from '../../api/status.ts';
import { showError } from '../../components/toast.tsx';
import { volume } from './sound-settings.ts';
import { isAtParty } from './party.ts';
import { haveDevicesFailed, onlineDevices, playsHere, isMine, shown, activeDevices } from './shared-queue.ts';
import { number } from '../../locales/format.ts';
import { devices as words } from '../../locales/texts.ts';
import { hasFixedVolume, volumeProbed } from '../engine/fixed-volume.ts';

/** The devices that are online. */
export const devices = signal<readonly DeviceJson[]>([]);

export const deviceWith = (id: string): DeviceJson | undefined => devices.value.find((one) => one.id === id);

/** Whether other devices can join these and play in sync. */
export const canSync = (ids: readonly string[]): boolean => ids.every((id) => !deviceWith(id)?.isNetworkSpeaker);

export function nameOfDevice({ id, name, person, type, machine }: DeviceJson): string {
  if (name !== null) return name;
  if (type === 'speaker') return nameOf(machine) ?? words.of.speaker;
  return id === here ? words.thisOne : words.ofPerson(person, words.of[type]);
}

/** Names some devices in a few words. */
export function namesOf(ids: readonly string[]): string {
  const [first] = devices.value.filter(({ id }) => ids.includes(id));
  if (first === undefined) return words.other;
  return ids.length === 1 ? nameOfDevice(first) : words.andMore(nameOfDevice(first), number(ids.length - 1));
}

/** Says which devices are playing; undefined unless another device is among them. */
export const elsewhere = computed<string | undefined>(() => {
  const others = activeDevices.value.filter((id) => id !== here);
  if (others.length === 0) return undefined;
  const where = playsHere.value ? words.hereAndOn(namesOf(others)) : words.on(namesOf(others));
  return isMine(shown.value) || isAtParty.value ? where : words.whose(shown.value.person, where);
});

export const refreshDevices = oneAtATime(async () => {
  const listed = api('GET /api/devices');
  listed.catch(() => (haveDevicesFailed.value = true));
  // A slider that is being dragged must not jump back to the level that the device had a moment ago.
  devices.value = (await listed).map((one) => ({ ...one, ...untold.get(one.id) }));
  onlineDevices.value = devices.value.map(({ id }) => id);
  await volumeProbed;
  // A system update can unlock an iPad's volume.
  const own = deviceWith(here);
  const isFixed = hasFixedVolume.peek();
  if (own && Boolean(own.hasFixedVolume) !== isFixed) change(here, { hasFixedVolume: isFixed });
});

/** The time until all computers know of a new device. The list is then refetched if it lacks an active one. */
const KNOWN_MS = 1_000;

effect(() => {
  if (!hasAccess.value) return undefined;
  const ids = activeDevices.value;
  const askAgain = (): void => {
    // The first list may still be on its way.
    if (ids.some((id) => onlineDevices.peek()?.includes(id) === false)) refreshDevices();
  };
  const timer = setTimeout(askAgain, KNOWN_MS);
  return () => clearTimeout(timer);
});

type Wish = Pick<BodyOf<'POST /api/devices/:id'>, 'lateMs' | 'volume' | 'hasFixedVolume'>;

/** Changes that haven't been sent yet. A moving slider sends its next value once the previous one has arrived. */
const untold = new Map<string, Wish>();

function change(device: string, wish: Wish): void {
  devices.value = devices.value.map((one) => (one.id === device ? { ...one, ...wish } : one));
  if (isGuest.peek()) return;
  const isTelling = untold.has(device);
  untold.set(device, { ...untold.get(device), ...wish });
  if (!isTelling) void tell(device);
}

/** Sends a device's unsent changes, and repeats that until no newer ones have come in. */
async function tell(device: string): Promise<void> {
  const isNetworkSpeaker = deviceWith(device)?.isNetworkSpeaker;
  for (let told: Wish | undefined; told !== untold.get(device);) {
    told = untold.get(device);
    await api('POST /api/devices/:id', { params: { id: device }, body: told }).catch(
      isNetworkSpeaker ? showError : console.warn,
    );
  }
  untold.delete(device);
  if (isNetworkSpeaker) refreshDevices();
}

/** @param level 0 to 1 */
export function setVolume(device: string, level: number): void {
  if (device === here) volume.value = level;
  change(device, { volume: Math.round(level * 100) });
}

/** Sets a device's audio delay in milliseconds, as Bluetooth causes it. The device plays that much earlier. */
export function setLatency(device: string, late: number): void {
  if (device === here) latencyMs.value = late;
  change(device, { lateMs: late });
}

/** @returns 0 to 1, or undefined if the device is offline or has no volume control */
export function volumeOf(id: string): number | undefined {
  if (id === here) return hasFixedVolume.value ? undefined : volume.value;
  const device = deviceWith(id);
  if (device === undefined || device.hasFixedVolume || (device.isNetworkSpeaker && device.volume === null))
    return undefined;
  return (device.volume ?? 100) / 100;
}

/** The device whose volume the player shows. */
export const volumeDevice = computed(() => (playsHere.value ? here : (activeDevices.value[0] ?? here)));

/** Adopts the volume and audio delay that someone has set for this device from another one. */
const follow = oneAtATime(async () => {
  const { volume: wanted, lateMs: late } = await api('GET /api/devices/:id', { params: { id: here } });
  if (untold.has(here)) return;
  latencyMs.value = late;
  if (wanted !== null && Math.round(volume.peek() * 100) !== wanted) volume.value = wanted / 100;
});

effect(() => {
  void [changes.playing.value, changes.members.value, reconnections.value];
  if (hasAccess.value) follow();
});

effect(() => {
  void [afterPlayingChanges.value, changes.members.value, reconnections.value];
  if (hasAccess.value) refreshDevices();
});

/** The problem of the speaker that this page's music is on. speaker-problem.ts sets it. */
export const speakerProblem = signal<string | undefined>(undefined);
