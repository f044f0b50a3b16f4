// Frees large buffers soon after their use. V8 lets tens of megabytes of them pile up before it collects any, and the
// allocator rarely gives that memory back to the system.
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

type Collect = (options: { readonly type: 'minor' }) => void;

let collect: Collect | undefined;

/** Collects only the young generation, which takes about a millisecond however large the heap is. */
export function collectYoungGarbage(): void {
  if (collect === undefined) {
    setFlagsFromString('--expose-gc');
    collect = runInNewContext('globalThis.gc ?? (() => {})') as Collect;
    // The code cache is valid only for the flags that it was made with.
    setFlagsFromString('--no-expose-gc');
  }
  collect({ type: 'minor' });
}
