// What the parts of uploading share.
import type { FeatureContext } from '../../core/feature-context.ts';

export interface UploadContext extends Pick<FeatureContext, 'clock' | 'core' | 'data' | 'music' | 'tasks'> {
  /** Compares the hashes of two keys. A house has another key after it goes private or gets a new join code. */
  readonly areOneHouse: (one: string, other: string) => boolean;
  /** Full paths. */
  readonly musicFolders: () => readonly string[];
  readonly tagEncoding: string | undefined;
  readonly onError: (error: unknown) => void;
}
