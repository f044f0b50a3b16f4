/**
 * The address that the web app shows in place of `/`, over plain HTTP. A browser deletes its cached copy of an
 * address when a reload of it is given up, and the copy under `/` is what opens the downloads away from home.
 */
export const SECOND_ADDRESS = '/?app';

/** The addresses under which a browser may cache the launcher. A restored tab opens the second one. */
export const LAUNCHER_ADDRESSES: readonly string[] = ['/', SECOND_ADDRESS];
