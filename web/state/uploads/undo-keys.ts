// The secrets with which this browser can undo its uploads in an open house, where a name proves nothing.
import { UPLOADS_KEPT_MAX } from '../../../lib/api/upload-limits.ts';
import { store, storedJson } from '../../api/stored.ts';

const STORED = 'undo-keys';

const read = (): readonly (readonly [upload: string, key: string])[] => storedJson(STORED) ?? [];

export const undoKeyOf = (upload: string): string | undefined => read().find(([id]) => id === upload)?.[1];

export function keepUndoKey(upload: string, key: string): void {
  const others = read().filter(([id]) => id !== upload);
  store(STORED, JSON.stringify([[upload, key], ...others].slice(0, UPLOADS_KEPT_MAX)));
}
