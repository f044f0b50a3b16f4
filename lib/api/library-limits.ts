// The libraries that a person is limited to, and the reminder to set libraries again after a rebuild.
import { LIBRARY_NAME_CHARACTERS_MAX, LIMIT_LIBRARIES_MAX } from '../limits.ts';
import { personName, profile, text, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, input, nullable, object, string } from './schema.ts';

export const libraryLimitRoutes = {
  'GET /api/library-limit': {
    summary: 'Show the libraries that a profile is limited to',
    audience: 'listener',
    scope: 'none',
    query: input({ profile }),
    response: object({
      libraries: { ...nullable(array(text)), description: 'Their names; null if there is no limit' },
      locked: { ...flag, description: 'Whether only an owner can lift the limit' },
    }),
  },
  'POST /api/users/libraries': {
    summary: 'As an owner, limit a member or guest to some libraries, or lift the limit.',
    audience: 'member',
    scope: 'none',
    body: input(
      { user: personName },
      {
        libraries: array(string({ minLength: 1, maxLength: LIBRARY_NAME_CHARACTERS_MAX }), {
          minItems: 1,
          maxItems: LIMIT_LIBRARIES_MAX,
          description: 'Their names, which may include Music and Books. Omit this to lift the limit.',
        }),
      },
    ),
    response: WrittenSchema,
  },
  'POST /api/missing-libraries/dismiss': {
    summary: 'Stop naming the libraries that have to be set again',
    audience: 'member',
    scope: 'none',
    response: WrittenSchema,
  },
} as const satisfies Routes;
