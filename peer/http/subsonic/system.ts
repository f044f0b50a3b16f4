// Calls about the server and its users.
import { comparable } from '../../../lib/typed-names.ts';
import { musicFolders } from './music-folders.ts';
import { Refusal } from './response.ts';
import type { Call, Endpoints } from './endpoint.ts';

/** OpenSubsonic extensions. An app only uses one if it is listed here. */
const EXTENSIONS = {
  apiKeyAuthentication: [1],
  formPost: [1],
  indexBasedQueue: [1],
  playbackReport: [1],
  sonicSimilarity: [1],
  songLyrics: [1, 2],
  topSongsByArtistId: [1],
} as const;

/** These extensions need ffmpeg. */
const TRANSCODING = { transcodeOffset: [1], transcoding: [1] } as const;

const shown = (username: string, { isGuest }: { readonly isGuest: boolean }): object => ({
  username,
  scrobblingEnabled: true,
  adminRole: false,
  settingsRole: true,
  downloadRole: true,
  uploadRole: false,
  playlistRole: !isGuest,
  coverArtRole: false,
  commentRole: !isGuest,
  podcastRole: false,
  streamRole: true,
  jukeboxRole: !isGuest,
  shareRole: false,
  videoConversionRole: false,
});

const userNamed = async (username: string, call: Call): Promise<object> => ({
  ...shown(username, { isGuest: call.who.app?.account.rank === 'guest' }),
  folder: (await musicFolders(call)).map(({ id }) => id),
});

/** Nobody is an administrator in a music app, so people can only look up themselves. */
async function getUser(call: Call): Promise<{ readonly user: object }> {
  const { parameters, who } = call;
  const username = parameters.maybeText('username') || who.name;
  const isOwn = username === parameters.maybeText('u') || comparable(username) === comparable(who.name);
  if (!isOwn) throw new Refusal('notAllowed', `you can only look up yourself, and you are ${who.name}`);
  return { user: await userNamed(username, call) };
}

const scanStatus: Endpoints[string] = async ({ peer, scope }) => {
  const scanning = await peer.requestedScans.isScanning();
  const count = scope.limit
    ? (await scope.songs.search('', { limit: 1, offset: 0 })).total
    : (await peer.status({ copies: false })).catalog.songs;
  return { scanStatus: { scanning, count } };
};

export const system: Endpoints = {
  ping: () => ({}),
  getLicense: () => ({ license: { valid: true } }),
  getOpenSubsonicExtensions: async ({ peer }) => {
    const { transcoder } = (await peer.session()).streaming;
    const { size } = await transcoder.formats();
    const extensions = { ...EXTENSIONS, ...(size > 0 && TRANSCODING) };
    return { openSubsonicExtensions: Object.entries(extensions).map(([name, versions]) => ({ name, versions })) };
  },
  tokenInfo: ({ who }) => ({ tokenInfo: { username: who.name } }),
  getUser,
  getUsers: async (call) => ({ users: { user: [await userNamed(call.who.name, call)] } }),
  getScanStatus: scanStatus,
  startScan: async (call) => {
    // Guests only get the status, because an error could end their app's sync.
    if (call.who.app?.account.rank !== 'guest') await call.peer.requestedScans.start();
    return scanStatus(call);
  },
  getMusicFolders: async (call) => ({ musicFolders: { musicFolder: await musicFolders(call) } }),
};
