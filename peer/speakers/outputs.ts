// Starts and stops the kinds of output. Each has a folder here, and a line in OUTPUTS in peer/peer.ts.
import { sentenceOf } from '../../lib/errors.ts';
import type { Log } from '../../lib/log.ts';
import type { Core } from '../core/core.ts';
import type { PlayUrls } from '../streaming/play-urls.ts';
import type { QueueControl } from './queue-control.ts';
import type { SpeakerLog } from './speaker-log.ts';

/** The parts of a peer that speakers use. */
export interface SpeakerHost {
  readonly core: Core;
  readonly queues: QueueControl;
  /** The web server from which outputs fetch their audio. */
  readonly http: { readonly url: string; readonly playUrls: PlayUrls };
  /** Whether the web server can be reached at this address of the computer. */
  readonly servesAt: (address: string) => boolean;
  readonly speakerLog: SpeakerLog;
  readonly log: Log;
}

export interface RunningOutput {
  close(): Promise<void>;
}

/** Imports an output's `start.ts`. */
export type OutputLoader = () => Promise<{ start(host: SpeakerHost): RunningOutput }>;

/** Loads the outputs in the background. One that fails is only a warning, because the peer can still share its music. */
export function startOutputs(loaders: readonly OutputLoader[], host: SpeakerHost): RunningOutput {
  const stopWatching = host.queues.watchForAbsence();
  const outputs = loaders.map((load) =>
    load()
      .then(({ start }) => start(host))
      .catch((error: unknown) => void host.log('trouble', { what: 'speaker', why: sentenceOf(error) })),
  );

  return {
    async close() {
      stopWatching();
      await Promise.all(outputs.map(async (output) => (await output)?.close()));
    },
  };
}
