// Platforms whose playback differs in ways that a page can't test for.

/** Tablets claim to be a Mac or a Linux PC, but have a touch screen. */
const runs = (name: RegExp, disguise: string): boolean =>
  name.test(navigator.userAgent) || (navigator.userAgent.includes(disguise) && navigator.maxTouchPoints > 1);

export const isIos = (): boolean => runs(/iPhone|iPad|iPod/, 'Macintosh');
export const isAndroid = (): boolean => runs(/Android/, 'Linux');
export const isWebKit = (): boolean => navigator.vendor.startsWith('Apple');
/** WebKit stops Web Audio when the screen is locked, so an <audio> element must not play through it there. */
export const canProcessAudio = (): boolean => !isIos() && !isWebKit();
