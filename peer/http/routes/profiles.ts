// Routes for profiles.
import type { XStatic } from 'typebox/schema';
import type { Route } from './index.ts';
import { type PeoplePeer, text } from './fields.ts';

export const ProfilesSchema = {
  type: 'array',
  items: {
    type: 'object',
    required: ['id', 'name'],
    properties: { id: { ...text, description: 'Name in the normal form in which names are compared' }, name: { ...text, description: 'Name as its owner typed it' } },
  },
} as const;
export type ProfileJson = XStatic<typeof ProfilesSchema>[number];

export const profileRoutes = (peer: PeoplePeer): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/profiles',
    summary: 'List all profiles by name',
    audience: 'listener',
    answer: ProfilesSchema,
    handle: () => peer.people(({ profiles }): ProfileJson[] => profiles.all().map(({ profile, name }) => ({ id: profile, name }))),
  },
];
