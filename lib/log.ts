// What a running peer tells: an event with its facts. `start` prints them as lines for people or, with --json, as NDJSON.

export type LogEvent =
  | 'ready'
  | 'scan'
  | 'scanned'
  | 'indexing'
  | 'member'
  | 'moved'
  | 'located'
  | 'alone'
  | 'network'
  | 'cloned'
  | 'apart'
  | 'adopted'
  | 'came-along'
  | 'leap'
  | 'returned'
  | 'store-salvaged'
  | 'changes-lost'
  | 'syncing'
  | 'synced'
  | 'liar'
  | 'version'
  | 'file-changed'
  | 'damaged'
  | 'copy-failed'
  | 'shortfall'
  | 'mass-deletion'
  | 'left-out'
  | 'lost-songs'
  | 'disk-recovered'
  | 'coordinator'
  | 'handover'
  | 'role'
  | 'service'
  | 'gateway-name'
  | 'insane-term'
  | 'slept'
  | 'pace'
  | 'trouble';

export type Log = (event: LogEvent, facts: Readonly<Record<string, unknown>>) => void;

/** Makes an error handler that logs what failed. */
export type Trouble = (what: string) => (error: unknown) => void;
