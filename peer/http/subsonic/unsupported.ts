// Subsonic features that we don't support. Lists are empty, because some apps stop at an error. Changes are refused.
import { PeerError } from '../../../lib/errors.ts';
import { Refusal } from './response.ts';
import type { Endpoint, Endpoints } from './endpoint.ts';

const refuse =
  (what: string): Endpoint =>
  () => {
    throw new Refusal('notAllowed', `spotify-peer does not support ${what}`);
  };

const refuseAll = (what: string, names: readonly string[]): Endpoints =>
  Object.fromEntries(names.map((name) => [name, refuse(what)]));

const none = (what: string): never => {
  throw new PeerError('NOT_FOUND', `there is no such ${what}`);
};

export const unsupported: Endpoints = {
  getPodcasts: () => ({ podcasts: { channel: [] } }),
  getNewestPodcasts: () => ({ newestPodcasts: { episode: [] } }),
  getPodcastEpisode: () => none('episode'),
  getShares: () => ({ shares: { share: [] } }),
  getVideos: () => ({ videos: { video: [] } }),
  getVideoInfo: () => none('video'),
  getCaptions: () => none('video'),
  getChatMessages: () => ({ chatMessages: { chatMessage: [] } }),
  getAvatar: () => none('picture'),
  ...refuseAll('podcasts', [
    'createPodcastChannel',
    'deletePodcastChannel',
    'deletePodcastEpisode',
    'downloadPodcastEpisode',
    'refreshPodcasts',
  ]),
  ...refuseAll('shares', ['createShare', 'updateShare', 'deleteShare']),
  ...refuseAll('chat', ['addChatMessage']),
  ...refuseAll('managing people from music apps', ['createUser', 'updateUser', 'deleteUser', 'changePassword']),
  ...refuseAll('HLS streams', ['hls', 'hls.m3u8']),
};
