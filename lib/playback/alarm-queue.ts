// The ID of an alarm's queue starts with this, so that the web app keeps showing the listener's own queue.
export const ALARM_QUEUE_PREFIX = 'a1a1a1a1a1';

/** An alarm isn't paused when its speaker's computer shuts down, because a pause means that someone has woken up. */
export const outlastsShutdown = (queue: string | undefined): boolean => queue?.startsWith(ALARM_QUEUE_PREFIX) === true;
