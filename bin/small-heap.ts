// A peer idles in the background of somebody's laptop, so memory matters more than the last bit of speed.
import { setFlagsFromString } from 'node:v8';

/** Makes V8 grow its heap more cautiously. Call it once the library has loaded, which would take twice as long. */
export const preferSize = (): void => setFlagsFromString('--optimize-for-size');
