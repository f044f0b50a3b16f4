// Letting a new computer take the place of one that is gone for good.
import { count, diskPath, id, OkSchema, peerId, text, time } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, nullable, object, oneOf } from './schema.ts';

const ReplacementSchema = object({
  peer: id,
  name: text,
  seenAtMs: { ...nullable(time), description: 'When it was last seen, to within a day' },
  state: oneOf(['asking', 'restoring', 'verifying', 'stopped', 'checked']),
  to: nullable(text),
  error: nullable(text),
  verified: { ...count, description: 'Its files that were read back from the music folders here' },
  pending: { ...count, description: 'Its files that have a copy, but no intact file here' },
  missing: array(text, { description: 'Its files that have no copy, named after their tags' }),
  needsSpeaker: { ...flag, description: "Whether alarms are set on this computer's speaker, which is off" },
});
export type ReplacementJson = Infer<typeof ReplacementSchema>;

export const replacementRoutes = {
  'GET /api/replacement': {
    summary: 'Show the offline computer that this one is replacing, or may replace; null if there is none',
    audience: 'machine',
    scope: 'none',
    response: nullable(ReplacementSchema),
  },
  'POST /api/replacement': {
    summary: "Take over an offline computer's alarms, and start restoring its music into a folder, which gets shared",
    audience: 'machine',
    scope: 'none',
    body: input({ peer: peerId, to: diskPath }),
    response: OkSchema,
  },
  'POST /api/replacement/decline': {
    summary: 'Keep an offline computer, and stop asking about it. Restored files and moved alarms stay.',
    audience: 'machine',
    scope: 'none',
    body: input({ peer: peerId }),
    response: OkSchema,
  },
  'POST /api/replacement/finish': {
    summary: "Forget the replaced computer. If it could reset passwords, this also requires an owner's login.",
    audience: 'machine',
    scope: 'none',
    body: input({ peer: peerId, missing: { ...count, description: 'The number of missing files that you accept' } }),
    response: OkSchema,
  },
} as const satisfies Routes;
