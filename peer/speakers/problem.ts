// The reasons that a network speaker fails to play. Each has an English sentence, and a code for translations.
import type { SpeakerProblemCode } from '../../lib/api/playback.ts';
import { codeOf, type ErrorCode, messageOf, PeerError } from '../../lib/errors.ts';

export interface Problem {
  readonly why: string;
  readonly code?: SpeakerProblemCode | undefined;
}

/** An error whose cause the device has named. */
export class RendererError extends PeerError {
  readonly problem: SpeakerProblemCode | undefined;

  constructor(code: ErrorCode, problem: Problem) {
    super(code, problem.why);
    this.problem = problem.code;
  }
}

const BY_ERROR_CODE: Readonly<Record<string, SpeakerProblemCode>> = {
  TIMED_OUT: 'notResponding',
  NO_PEER: 'notResponding',
  BAD_MESSAGE: 'invalidResponse',
  FORBIDDEN: 'forbidden',
  UNSUPPORTED: 'refused',
};

/** Describes an error of a `Renderer`. */
export const problemOf = (error: unknown): Problem => ({
  why: messageOf(error),
  code: (error instanceof RendererError ? error.problem : undefined) ?? BY_ERROR_CODE[codeOf(error) ?? ''],
});

const SONG_CODES: Readonly<Record<string, SpeakerProblemCode>> = {
  NEEDS_FFMPEG: 'needsFfmpeg',
  UNSUPPORTED: 'format',
  NOT_FOUND: 'songUnavailable',
  SONG_UNAVAILABLE: 'songUnavailable',
  BAD_FILE: 'songFailed',
  INTERNET_FAILED: 'stationFailed',
  LOCAL_ADDRESS: 'stationFailed',
  BAD_USAGE: 'stationFailed',
  BUSY: 'stationFailed',
};

/** Describes an error in preparing a song's URL. Undefined if the song is not its cause. */
export function songProblemOf(error: unknown): Problem | undefined {
  const code = SONG_CODES[codeOf(error) ?? ''];
  return code && { why: messageOf(error), code };
}

export const TAKEN: Problem = { code: 'taken', why: 'another app has taken over this speaker' };
export const GONE: Problem = {
  code: 'offline',
  why: 'the speaker is not on the network; check that it is switched on',
};
export const HIDDEN: Problem = { code: 'hidden', why: 'this speaker is hidden' };
export const NOT_REQUESTED: Problem = {
  code: 'notRequested',
  why: 'no request for the song arrived from the speaker; check that it is awake and can reach your computers',
};
export const NOT_STARTED: Problem = { code: 'songFailed', why: "the speaker requested the song, but didn't play it" };
export const STALLED: Problem = { code: 'songFailed', why: 'the speaker stopped partway through the song' };
