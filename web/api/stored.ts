// Browser storage. If it is forbidden or full, the page still works, but values last only until it closes.

/** `sessionStorage` forgets when the tab is closed. */
type Place = 'localStorage' | 'sessionStorage';

/** The values that tell what a person listens to, looks for or has uploaded. */
const PERSONAL = ['book-speeds', 'bookmarks', 'place', 'playlist', 'searches', 'trips', 'uploads', 'whole-queue'];

let hasLoggedOut = false;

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
  // A closing page saves its place once more.
  if (hasLoggedOut && PERSONAL.includes(name)) return;
  try {
    globalThis[place].setItem(name, text);
  } catch {
    // Forgotten with the page.
  }
}

/** Removes the personal values at a logout. The page must then be loaded again. */
export function forgetPersonal(): void {
  hasLoggedOut = true;
  try {
    for (const name of PERSONAL) localStorage.removeItem(name);
  } catch {
    // Nothing was stored.
  }
}
