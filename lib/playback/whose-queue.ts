// Decides whose queue a remote control changes on a shared device. A play counts for the owner of its queue, so music
// that a person starts has to be in a queue of their own.

export type RemoteAction =
  /** Replaces or empties the list. */
  | 'replace'
  /** Adds songs to it. */
  | 'add'
  /** Anything else, such as a pause, a skip or the removal of a song. */
  | 'control';

/** The queue that the device follows. */
export interface FollowedQueue {
  readonly isCallers: boolean;
  readonly playing: boolean;
}

/** Whether the action starts the caller's own queue on the device, and leaves the queue that was there as it is.
 *  @param followed undefined if the device has no queue that the caller may see */
export function startsOwnQueue(action: RemoteAction, followed: FollowedQueue | undefined): boolean {
  if (followed === undefined) return true;
  if (followed.isCallers) return false;
  // Adding to music that someone is listening to is a request to them.
  return action === 'replace' || (action === 'add' && !followed.playing);
}
