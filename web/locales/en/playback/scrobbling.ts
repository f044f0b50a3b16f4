// The Scrobbling section of the settings.
export const scrobbling = {
  title: 'Scrobbling',
  about:
    'Send what you play to ListenBrainz or Last.fm, where others can see it. Earlier and imported plays aren’t sent.',
  off: 'Not connected',
  connect: 'Connect',
  again: 'Reconnect',
  disconnect: 'Disconnect',
  disconnectMore: 'Waiting plays are dropped. If another computer is sending, it stops once it has synced.',
  listenbrainz: 'Copy your user token from listenbrainz.org/settings.',
  lastfm: (computer: string) =>
    `Get an API key at last.fm/api. If an owner has connected Last.fm on ${computer}, you can leave these fields empty.`,
  token: 'User token',
  apiKey: 'API key',
  apiSecret: 'Shared secret',
  url: 'Server address (optional)',
  rejected: 'These details weren’t accepted. Check them and connect again.',
  approve: 'Allow access on Last.fm, then come back to finish.',
  openLastfm: 'Open Last.fm',
  finish: 'Finish',
  unapproved: 'You haven’t allowed access yet.',
  storedOn: (computer: string) => `Your token is stored only on ${computer}, which sends your plays while it’s on.`,
  sends: (computer: string, host: string) => `${computer} sends your plays to ${host}.`,
  counts: (sent: number, waiting: number, skipped: number) =>
    `Sent: ${sent}. Waiting: ${waiting}. Skipped: ${skipped}.`,
  skippedPlays: 'Plays that the service didn’t accept',
  latestSkippedPlays: 'Latest plays that the service didn’t accept',
  unknownSong: 'Unknown song',
  problems: {
    offline: 'That computer is offline. It catches up when it’s back, or you can reconnect now.',
    unreachable: 'The service is unavailable. Plays will be sent when it’s back.',
    rateLimit: 'The service’s rate limit was reached. Sending continues later.',
    token: 'The token is no longer valid. Reconnect to send the waiting plays.',
    account: 'The token is valid, but the service refuses your plays. Check that your email address is verified there.',
    unknownSongs: 'The waiting songs aren’t in the library, or have no artist.',
    namesake: 'Another person with your name was merged with you. Reconnect to send new plays.',
  },
};
