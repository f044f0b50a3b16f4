// The response to a request that moves songs into or out of the trash. Another computer may have to do that work.
import { count, text } from './fields.ts';
import { extensible, type Infer, nullable, object, oneOf } from './schema.ts';

export const OBSTACLES = [
  'offline',
  'old-release',
  'folder-missing',
  'read-only',
  'disk-full',
  'cannot-keep',
  'damaged',
  'busy',
  'failed',
  'changed',
  'cue-track',
  'link',
  'in-backup',
] as const;
export type ObstacleReason = (typeof OBSTACLES)[number];

export const TrashOutcomeSchema = object({
  state: {
    ...oneOf(['running', 'done', 'stopped']),
    description: 'While it is running, repeat the request to wait for the result',
  },
  songs: { ...count, description: 'Songs that were put back, or moved to the trash' },
  skipped: {
    ...count,
    description: 'Songs that have no copy to put back, or files that stay after an undo or deletion',
  },
  obstacle: {
    ...nullable(object({ reason: extensible(OBSTACLES), computer: text })),
    description: 'Why it stopped. cannot-keep: the data folder has no room for the files, or failed to store them.',
  },
});
export type TrashOutcomeJson = Infer<typeof TrashOutcomeSchema>;
