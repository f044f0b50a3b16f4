// The light or dark theme of this browser.
import { effect, signal } from '@preact/signals';
import { store, stored } from '../api/stored.ts';

export type Theme = 'dark' | 'device' | 'light';

const STORED = 'look';
const kept = stored(STORED);

export const chosenTheme = signal<Theme>(kept === 'dark' || kept === 'light' ? kept : 'device');

effect(() => {
  store(STORED, chosenTheme.value);
  if (chosenTheme.value === 'device') delete document.documentElement.dataset['theme'];
  else document.documentElement.dataset['theme'] = chosenTheme.value;
});
