// The external players that the command line supports.

export type PlayerName = 'mpv' | 'ffplay' | 'mpg123';

/** Players in order of preference. mpv knows every format and shows progress best, mpg123 knows MP3 only. */
export const PLAYERS: readonly PlayerName[] = ['mpv', 'ffplay', 'mpg123'];
