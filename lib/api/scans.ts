// The scans that leave the library incomplete, on any computer of the house.
import { QUERY_CHARACTERS_MAX } from '../limits.ts';
import { count, id, OkSchema, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, nullable, object, oneOf, string } from './schema.ts';

export const ScanSchema = object({
  computer: id,
  name: text,
  online: { ...flag, description: 'False if it was switched off during a large scan' },
  progress: {
    ...nullable(object({ done: count, total: count }, { secondsLeft: count })),
    description: 'Files read and files found; null while they are being counted, and on release 0.8 or earlier',
  },
  disk: {
    ...oneOf(['ok', 'full', 'failing']),
    description: "The computer's data disk. Unless it is ok, the scan waits until it can save songs again.",
  },
});
export type ScanJson = Infer<typeof ScanSchema>;

export const scanRoutes = {
  'GET /api/scans': {
    summary: 'List the computers whose music is not all in the library yet. Rescans of a few files are left out.',
    audience: 'listener',
    scope: 'none',
    response: object({ scans: array(ScanSchema) }),
  },
  'POST /api/scans/first': {
    summary:
      'Scan the files that match a search next. Unless the library has an exact match, wait a few seconds for the first.',
    audience: 'listener',
    scope: 'none',
    uncounted: true,
    body: input(
      { q: string({ maxLength: QUERY_CHARACTERS_MAX, description: 'Words to search for' }) },
      { wholeAlbum: { ...flag, description: "Whether to wait for the rest of that file's folder too" } },
    ),
    response: OkSchema,
  },
} as const satisfies Routes;
