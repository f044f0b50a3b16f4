// Profiles.
import { text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, type Infer, object } from './schema.ts';

export const ProfilesSchema = array(
  object({
    id: { ...text, description: 'Name in the normal form in which names are compared' },
    name: { ...text, description: 'Name as its owner typed it' },
  }),
);
export type ProfileJson = Infer<typeof ProfilesSchema>[number];

export const profileRoutes = {
  'GET /api/profiles': {
    summary: 'List all profiles by name',
    audience: 'listener',
    response: ProfilesSchema,
  },
} as const satisfies Routes;
