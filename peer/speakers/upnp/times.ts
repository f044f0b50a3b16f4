// Converts between seconds and UPnP's notation for times, H:MM:SS with an optional fraction.

/** Rounds down to whole seconds, because some devices reject a fraction. */
export function formatTime(seconds: number): string {
  const whole = Math.max(0, Math.floor(seconds));
  const pad = (value: number): string => String(value).padStart(2, '0');
  return `${Math.floor(whole / 3600)}:${pad(Math.floor(whole / 60) % 60)}:${pad(whole % 60)}`;
}

/** Returns undefined for NOT_IMPLEMENTED and anything else that isn't a time. A fraction is either .25 or .1/4. */
export function parseTime(text: string): number | undefined {
  const match = /^\+?(\d{1,4}):([0-5]?\d):([0-5]?\d)(?:\.(\d{1,9})(?:\/([1-9]\d{0,8}))?)?$/.exec(text);
  if (match === null) return undefined;
  const [, hours, minutes, seconds, digits = '0', divisor = 10 ** digits.length] = match;
  return Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds) + Number(digits) / Number(divisor);
}
