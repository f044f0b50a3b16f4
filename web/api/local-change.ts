// Actions that create or delete something in this browser send no POST, so they announce themselves to taps.ts.
import { requestHooks } from './client.ts';

/** Wraps an action, so that a button that starts it ignores taps until it has ended. */
export const localChange =
  <Args extends unknown[], Result>(action: (...args: Args) => Result) =>
  (...args: Args): Result => {
    const result = action(...args);
    requestHooks.onLocalChange?.(Promise.resolve(result));
    return result;
  };
