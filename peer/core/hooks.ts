// What the core and the layers above it need from features, which they may not import. A feature sets its hook when it
// opens. Each default is how a peer behaves without that feature.
import type { SongId } from '../../lib/ids.ts';
import { done } from '../recovery/outcome.ts';
import type { UploadsInTrash } from '../recovery/undone-uploads.ts';
import { noSuchStation } from '../user-data/stations/station.ts';

interface LiveFormat {
  readonly suffix: string;
  readonly contentType: string;
}

type LiveAudio = AsyncIterable<Buffer>;

/** Internet radio, which a queue can hold in place of a song. */
export interface StationSource {
  /** Resolves once audio has arrived. The caller must abort `signal` in the end. */
  open(id: SongId, signal: AbortSignal): Promise<{ readonly format: LiveFormat; readonly audio: LiveAudio }>;
  /** Checks that a station is sending audio. */
  probe(id: SongId): Promise<LiveFormat>;
  /** Inserts the station's current title into its audio at regular intervals, as an Icecast server does. */
  withTitles(id: SongId, audio: LiveAudio): { readonly audio: LiveAudio; readonly intervalBytes: number };
  /** @returns a function that tells whether a stream of the station has had a dropout since this call */
  watchForDropout(id: SongId): () => boolean;
}

export class Hooks {
  /** Deleted files and the songs of undone uploads, which the trash lists beside deleted songs. */
  uploadsInTrash: UploadsInTrash = {
    trashed: { known: async () => [], list: async () => [], discard: async () => [], refresh: () => undefined },
    undone: {
      songs: async () => [],
      deletedPaths: async () => new Map(),
      preparePutBack: async () => async () => done(0, 0),
    },
  };

  stations: StationSource = {
    open: noSuchStation,
    probe: noSuchStation,
    withTitles: noSuchStation,
    watchForDropout: noSuchStation,
  };

  /** Runs after a scan that a person has asked for. Their request waits for it. */
  afterRescan = async (): Promise<void> => undefined;
}
