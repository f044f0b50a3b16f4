// The first screen's hooks for downloads. They load later, and then fill this in (state/downloads/).
import type { StoredAudio } from '../storage/downloads.ts';
import type { Report } from '../storage/outbox.ts';

export const offline: {
  /** The songs that this browser has, by id. */
  audio: Map<string, StoredAudio>;
  /** Sends a play or a like now or later. @returns false if it has to be sent in the ordinary way */
  report?: (report: Report) => Promise<boolean>;
  /** The stored cover or lyrics for a request. */
  respond?: (path: string) => Promise<Response | undefined>;
  /** Removes all that is stored for the listener. */
  forgetAfter?: (logout: Promise<unknown>) => Promise<void>;
} = { audio: new Map() };
