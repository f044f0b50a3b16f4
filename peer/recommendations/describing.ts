// Analyses the audio of this computer's songs, for recommendations. To describe a song is to compute its `Sound`: the
// numbers by which songs are compared.
import { availableParallelism } from 'node:os';
import type { FileId, PeerId, SongId } from '../../lib/ids.ts';
import { encodeSound, type Sound, soundKey } from '../../lib/music/audio-features.ts';
import type { FileStore } from '../../storage/file-store.ts';
import type { Library } from '../../storage/library/library.ts';
import type { SoundStore } from '../../storage/stores/sound-store.ts';
import { soundFileOf } from '../../storage/sound/messages.ts';
import type { SoundReader } from '../../storage/sound/sound-reader.ts';
import { type Analysis, AnalysisPasses, type PassOptions } from './analysis-passes.ts';
import type { Sounds } from './sounds.ts';

type Reader = Pick<SoundReader, 'describe' | 'close'>;

export interface AudioAnalysisOptions extends PassOptions {
  readonly files: Pick<FileStore, 'copiesOf'>;
  readonly store: Pick<SoundStore, 'get' | 'put'>;
  /** Songs that any machine has described already. */
  readonly sounds: Sounds;
  /** Resolves when `sounds` is complete. */
  readonly loaded?: () => Promise<void>;
  readonly isOnline: (peer: PeerId) => boolean;
  readonly makeReader: () => Reader;
}

/** More readers would compete for the disk. */
const READERS_MAX = 2;

interface OwnFile {
  readonly id: SongId;
  readonly file: FileId;
}

export class AudioAnalysis extends AnalysisPasses<OwnFile, Sound, Reader> {
  constructor(options: AudioAnalysisOptions) {
    super(describing(options), options);
  }

  /** This computer has announced these files. */
  added(files: readonly { readonly song: SongId; readonly file: FileId }[]): void {
    this.lookAt(files.map(({ song, file }) => ({ id: song, file })));
  }
}

function* filesOn(library: Library, peer: PeerId): Generator<OwnFile> {
  for (const { audio, file } of library.holders.filesOn(peer)) yield { id: audio, file };
}

function describing(options: AudioAnalysisOptions): Analysis<OwnFile, Sound, Reader> {
  const { self, files, store, sounds, loaded, isOnline, makeReader } = options;
  return {
    readers: Math.min(READERS_MAX, availableParallelism()),
    makeReader,
    loaded,
    store,
    items: (library, due) => (due === 'all' ? filesOn(library, self) : due.values()),
    has: (id) => sounds.has(id),
    computersFor: ({ id }, library) => [self, ...(library.entry(id)?.holders.owners.filter(isOnline) ?? [])],
    analyse: async ({ file }, reader) => {
      const [{ path, description } = {}] = await files.copiesOf(file);
      if (!path || !description) return undefined;
      const answer = await reader.describe(soundFileOf(path, description));
      if (answer.kind === 'unsupported') return 'unsupported';
      return answer.kind === 'described' ? answer.sound : null;
    },
    toChange: (id, sound) => ({ key: soundKey(id), value: encodeSound(sound) }),
  };
}
