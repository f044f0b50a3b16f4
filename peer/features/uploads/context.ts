// What the parts of uploading share.
import type { CodePage } from '../../../lib/text/code-pages.ts';
import type { FeatureContext } from '../../core/feature-context.ts';

export interface UploadContext extends Pick<FeatureContext, 'clock' | 'core' | 'data' | 'music' | 'tasks'> {
  /** Compares the hashes of two keys. A house has another key after it goes private or gets a new join code. */
  readonly areOneHouse: (one: string, other: string) => boolean;
  /** Full paths. */
  readonly musicFolders: () => readonly string[];
  readonly tagEncoding: CodePage | undefined;
  readonly onError: (error: unknown) => void;
}
