// A queue holds an internet radio station in place of a song. Older releases take it for a song that they don't have.

/** "ICY" and three zero bytes. It identifies a station even after it has been removed. */
export const STATION_PREFIX = '494359000000';

export const isStationId = (id: string | undefined): boolean => id?.startsWith(STATION_PREFIX) === true;
