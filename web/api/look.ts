// The light or dark theme of this browser.
import { effect, signal } from '@preact/signals';
import { store, stored } from './stored.ts';

export type Look = 'dark' | 'device' | 'light';

const STORED = 'look';
const kept = stored(STORED);

export const look = signal<Look>(kept === 'dark' || kept === 'light' ? kept : 'device');

effect(() => {
  store(STORED, look.value);
  if (look.value === 'device') delete document.documentElement.dataset['theme'];
  else document.documentElement.dataset['theme'] = look.value;
});
