// Loaded before each test. Makes it quicker without changing what it shows, and gives `npm test` the same cases every time.
import hooks from 'node:async_hooks';
import childProcess from 'node:child_process';
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import threads, { type WorkerOptions } from 'node:worker_threads';
import { limitsOf } from './test-runner/limits.ts';

// Tests set no time limits of their own. This one is for a file that is run without the runner.
process.env.TAP_TIMEOUT ??= String(limitsOf(false).fileSeconds);

// tap follows every promise by async hooks, to tell which test an uncaught error belongs to. That takes a sixth of the
// time of all tests, and an uncaught error ends its file without it too, with a stack trace.
const none: hooks.AsyncHook = { enable: () => none, disable: () => none };
hooks.createHook = () => none;

// Each peer that reads music starts a thread for it. The one of the program is a single file, and loads in half the
// time. Unit tests run without building that bundle.
const isUnitTest = process.env.SPOTIFY_PEER_TEST_SUITE === 'unit';
const READER = /\/storage\/scanner\/scan-worker\.ts$/;
const { Worker } = threads;
threads.Worker = class extends Worker {
  constructor(script: string | URL, options?: WorkerOptions) {
    const isReader = !isUnitTest && READER.test(String(script));
    super(isReader ? new URL('../../build/program/scan-worker.js', script) : script, options);
  }
};

// Each guess of a password takes a tenth of a second on purpose, and tests log in some hundred times. The lab runs the
// whole program at its full cost, and so does a test that sets SPOTIFY_PEER_FULL_SCRYPT.
const { scrypt } = crypto;
const cheapScrypt = (...[text, salt, bytes, cost, done]: Parameters<typeof scrypt>): void =>
  scrypt(text, salt, bytes, process.env.SPOTIFY_PEER_FULL_SCRYPT ? cost : { ...cost, N: 2 ** 8 }, done);
Object.assign(crypto, { scrypt: cheapScrypt });

// Unit tests stay quick and steady because they start no programs.
if (isUnitTest) {
  const refuse = (): never => {
    throw new Error('a test that starts a process belongs in test/integration');
  };
  Object.assign(childProcess.ChildProcess.prototype, { spawn: refuse });
  Object.assign(childProcess, { execFileSync: refuse, execSync: refuse, spawnSync: refuse });
}

// Node has these globals of a browser, which would give the web app's modules this computer's language.
if (isUnitTest)
  for (const name of ['navigator', 'localStorage', 'sessionStorage']) Reflect.deleteProperty(globalThis, name);

// Songs are described at the lowest priority, which would wait here until all other tests are over.
os.setPriority = () => {};
syncBuiltinESMExports();

// Threads of a peer run no property tests, and start sooner without the library.
if (threads.isMainThread) {
  const fc = await import('fast-check');
  fc.configureGlobal({ seed: Number(process.env.SEED ?? 1) });
}
