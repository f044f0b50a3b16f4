// The scrobbling services, and the reasons why plays wait.
export const SCROBBLE_SERVICES = ['listenbrainz', 'lastfm'] as const;
export type ServiceName = (typeof SCROBBLE_SERVICES)[number];
export const SERVICE_TITLES = { listenbrainz: 'ListenBrainz', lastfm: 'Last.fm' } as const;

export const SCROBBLE_PROBLEMS = [
  'offline',
  'unreachable',
  'rateLimit',
  'token',
  'unknownSongs',
  'namesake',
  'account',
] as const;
export type ScrobbleProblem = (typeof SCROBBLE_PROBLEMS)[number];
