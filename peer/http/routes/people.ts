// All routes for user data, one file for each kind. The handlers call peer/people; the command line uses these routes too.
import type { Route } from './index.ts';
import type { PeoplePeer } from './fields.ts';
import { correctionRoutes } from './corrections.ts';
import { hiddenRoutes } from './hidden.ts';
import { playRoutes } from './plays.ts';
import { playlistFileRoutes } from './playlist-files.ts';
import { playlistRoutes } from './playlists.ts';
import { profileRoutes } from './profiles.ts';
import { queueRoutes } from './queues.ts';
import { ratingRoutes } from './ratings.ts';
import { starRoutes } from './stars.ts';

const ROUTES = [profileRoutes, playlistRoutes, playlistFileRoutes, starRoutes, ratingRoutes, hiddenRoutes, correctionRoutes, playRoutes, queueRoutes];

export const peopleRoutes = (peer: PeoplePeer): readonly Route[] => ROUTES.flatMap((routes) => routes(peer));
