// Browser storage. If it is forbidden or full, the page still works, but values last only until it closes.

/** `sessionStorage` forgets when the tab is closed. */
type Place = 'localStorage' | 'sessionStorage';

/** @returns null if there is none */
export function stored(name: string, place: Place = 'localStorage'): string | null {
  try {
    return globalThis[place].getItem(name);
  } catch {
    return null;
  }
}

/** @returns undefined if there is none that can be read */
export function storedJson<T>(name: string, place?: Place): T | undefined {
  try {
    return (JSON.parse(stored(name, place) ?? 'null') as T | null) ?? undefined;
  } catch {
    return undefined;
  }
}

export function store(name: string, text: string, place: Place = 'localStorage'): void {
  try {
    globalThis[place].setItem(name, text);
  } catch {
    // Forgotten with the page.
  }
}
