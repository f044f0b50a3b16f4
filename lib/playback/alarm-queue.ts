// The ID of an alarm's queue starts with this, so that the web app keeps showing the listener's own queue.
export const ALARM_QUEUE_PREFIX = 'a1a1a1a1a1';
