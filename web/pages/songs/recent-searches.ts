// The searches whose results were used in this browser. The next person to use it doesn't see them.
import { computed, signal } from '@preact/signals';
import { profile } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';

const STORED = 'searches';
const SEARCHES_MAX = 8;

const latest = signal(storedJson<{ readonly profile: string; readonly queries: readonly string[] }>(STORED));

export const recentSearches = computed(() => (latest.value?.profile === profile.value ? latest.value.queries : []));

function save(queries: readonly string[]): void {
  latest.value = { profile: profile.value, queries };
  store(STORED, JSON.stringify(latest.value));
}

export const rememberSearch = (query: string): void =>
  save([...new Set([query, ...recentSearches.value])].slice(0, SEARCHES_MAX));

export const clearSearches = (): void => save([]);
