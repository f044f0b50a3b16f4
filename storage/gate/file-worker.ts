// The code of a gate's own thread, which makes one blocking call at a time.
import { parentPort } from 'node:worker_threads';
import { type Call, callHere, pack, unpack } from './calls.ts';

parentPort?.on('message', ({ name, args }: Call) => {
  try {
    const value = pack(callHere({ name, args: args.map(unpack) }));
    parentPort?.postMessage({ value, bytes: name === 'read' ? args[1] : undefined });
  } catch (error) {
    parentPort?.postMessage({ error: pack(error) });
  }
});
