// Error messages by error code and by reason.
import type { ReasonTexts } from '../../../lib/error-reasons.ts';

export type ByCode = Readonly<Partial<Record<string, string>>>;

export const errors = {
  BAD_CODE: 'That join code isn’t valid.',
  BAD_FILE: 'That file couldn’t be read.',
  BAD_ID: 'That link isn’t valid.',
  BAD_USAGE: 'Check what you entered and try again.',
  BUSY: 'Too many requests. Wait a few seconds and try again.',
  CHUNK_UNAVAILABLE: 'Part of this song is only on a computer that’s offline.',
  CLONE: 'One of your computers is reconnecting. Try again in a moment.',
  CLOSED: 'spotify-peer is starting or stopping. Try again in a moment.',
  CUT_OFF: 'This song’s file is incomplete.',
  DATA_FOLDER_UNUSABLE: 'One of your computers can’t write to its disk. Check the disk and try again.',
  DISK_FULL: 'The disk in one of your computers is full. Free up some space and try again.',
  EXISTS: 'That name is already taken. Choose another one.',
  FILE_CHANGED: 'This song’s file has just changed. Try again in a moment.',
  FORBIDDEN: 'You don’t have permission to do that.',
  FORMAT: 'This device can’t play this song’s format.',
  INTERNAL: 'Something went wrong. Try again.',
  NEEDS_FFMPEG:
    'This song has to be converted for this device. Install ffmpeg on one of your computers, and keep it online.',
  NO_PEER: 'The computer needed for this isn’t responding.',
  NO_RULES: 'This isn’t a smart playlist, so it has no rules.',
  NOT_FOUND: 'Couldn’t find that. It may have been removed.',
  ROLE_UNAVAILABLE: 'The computer that handles this isn’t available. Try again in a moment.',
  SLOW_CONNECTION: 'Couldn’t load this song because the connection is too slow. Check your network and try again.',
  SONG_UNAVAILABLE: 'This song is unavailable. The computers or disks that have it may be offline.',
  INTERNET_FAILED: 'Couldn’t reach that address. Check it and your internet connection.',
  LOCAL_ADDRESS: 'Only an owner can add an address that is local or hidden by a proxy.',
  SPEAKER_FAILED: 'Couldn’t control the speaker. Check that it’s switched on and connected.',
  TIMED_OUT: 'That took too long. Try again.',
  TOO_LARGE: 'That’s over the limit.',
  UNREACHABLE: 'Can’t reach any of your computers.',
  UNSUPPORTED: 'That format isn’t supported.',
};

/** Translates why a disk failed, which computers report in English. */
export const diskFailure = (why: string): string => why;

/** The reasons that the first screen can meet. error-reasons.ts has the others. */
export const loginErrorReasons: Pick<ReasonTexts, 'invalidName' | 'needsLogin' | 'tooLong' | 'wrongLogin'> = {
  wrongLogin: 'Incorrect name or password.',
  needsLogin: 'Log in, then try again.',
  tooLong: ({ max }) => `That’s too long. Use at most ${max} characters.`,
  invalidName: 'Enter a name made of visible characters.',
};
