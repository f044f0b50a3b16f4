// The playlist to which this browser added songs last. Dialogs and menus offer it first.
import { signal } from '@preact/signals';
import { store, storedJson } from '../api/stored.ts';
import { inLanguage } from '../i18n/language.ts';

const STORED = 'playlist';

interface Known {
  readonly id: string;
  readonly name: string;
}

export const lastUsed = signal(storedJson<Known>(STORED) ?? null);

export function use(playlist: Known | null): void {
  lastUsed.value = playlist && { id: playlist.id, name: playlist.name };
  store(STORED, JSON.stringify(lastUsed.value));
}

/** 'Add to Saturday kitchen' */
export const { addTo } = inLanguage({
  en: { addTo: (name: string): string => `Add to ${name}` },
  es: { addTo: (name: string): string => `Añadir a ${name}` },
});
