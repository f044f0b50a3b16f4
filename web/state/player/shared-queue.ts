// The queue that this page shows, and the devices that play it. queue-sync.ts keeps them up to date.
import { computed, signal } from '@preact/signals';
import type { QueueJson } from '../../../lib/api/playback.ts';
import { permanentName, profile, profileIdOf } from '../../api/session.ts';
import { device, isPlayerTab } from '../../api/this-device.ts';

/** A person and the device that started the queue. Together they identify it. */
export type Owner = Pick<QueueJson, 'id' | 'person'>;

export const isSameName = (a: string, b: string): boolean => profileIdOf(a) === profileIdOf(b);
export const isSame = (a: Owner, b: Owner): boolean => a.id === b.id && isSameName(a.person, b.person);
export const isMine = ({ person }: Owner): boolean => isSameName(person, profile.peek());

/** All queues, the most recent first. */
export const queues = signal<readonly QueueJson[]>([]);

export const ownQueue = computed<Owner>(() => ({ person: permanentName.value, id: device }));
export const selectedQueue = signal<Owner | null>(null);
/** The queue that this page shows. It stays the same if the listener enters a name while it plays. */
export const shown = computed(() => selectedQueue.value ?? ownQueue.value);

/** The devices that play that queue. */
export const activeDevices = signal<readonly string[]>([device]);
/** Undefined until the list has loaded. */
export const onlineDevices = signal<readonly string[] | undefined>(undefined);
export const haveDevicesFailed = signal(false);

/** True if the sound comes from this page. */
export const playsHere = computed(() => isPlayerTab.value && activeDevices.value.includes(device));
/** True if other devices are playing in sync with this page. */
export const playsInGroup = computed(() => playsHere.value && activeDevices.value.length > 1);
