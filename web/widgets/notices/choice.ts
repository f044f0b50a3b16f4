// The notification preferences of this browser.
import { signal } from '@preact/signals';
import { permanentName } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';

export type Notice = 'alone' | 'folder' | 'mixes' | 'music';

const STORED = 'notices off';

/** For each person, what is switched off. */
const off = signal<Readonly<Record<string, readonly Notice[]>>>(storedJson(STORED) ?? {});

export const isWanted = (notice: Notice): boolean => !(off.value[permanentName.value] ?? []).includes(notice);

export function want(notice: Notice, isOn: boolean): void {
  const others = (off.value[permanentName.value] ?? []).filter((one) => one !== notice);
  off.value = { ...off.value, [permanentName.value]: isOn ? others : [...others, notice] };
  store(STORED, JSON.stringify(off.value));
}
