// Every call of the OpenSubsonic specification to a real peer: the answers keep to the specification and to what apps
// need beyond it, and JSON and XML say the same.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { DOMParser, type Element } from '@xmldom/xmldom';
import { Ajv } from 'ajv';
import t, { type Test } from 'tap';
import { type DeviceId, randomId } from '../../../lib/ids.ts';
import { flac, mp3, wav } from '../../fixtures/audio.ts';
import {
  MusicApp,
  noSpecification,
  specification,
  type SpecifiedCall,
  specifiedCalls,
  type Values,
} from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, tags } from '../../fixtures/whole-peer.ts';

// --- what an answer has to be

/** Some apps ignore dates without three decimals, and others misread more. */
const DATE = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/;
const ID = /^[a-z][a-z0-9-]*$/;
const IDS = new Set(['albumId', 'artistId', 'coverArt', 'current', 'id', 'parent']);
const FRACTIONS = new Set(['albumGain', 'albumPeak', 'averageRating', 'trackGain', 'trackPeak']);
const OF_SONG =
  'id title isDir size suffix duration type contentType created album albumId artist artistId coverArt path'.split(' ');
const OF_ALBUM = 'id name artist artistId songCount duration created coverArt'.split(' ');

const ajv = new Ajv({ strict: false, allErrors: true, formats: { 'date-time': DATE, float: true } });
if (specification) ajv.addSchema(specification, 'api');
/** Every name in the specification, with three that it has yet to describe. Other fields are probably misspelled. */
const names = new Set([
  ...(JSON.stringify(specification ?? {}).match(/\w+(?=":)/g) ?? []),
  'match',
  'totalHits',
  'video',
]);

/** What apps would stumble over, though the specification allows it. */
function stumblingBlocks(value: any, at: string): string[] {
  if (value === null) return [`${at} is null`];
  if (Array.isArray(value)) return value.flatMap((item, i) => stumblingBlocks(item, `${at}[${i}]`));
  const field = at.slice(at.lastIndexOf('.') + 1);
  if (value === '' && field !== 'value') return [`${at} is empty`];
  if (typeof value === 'string' && IDS.has(field) && !ID.test(value) && value !== '0') return [`${at} is ${value}`];
  if (typeof value === 'number' && !Number.isInteger(value) && !FRACTIONS.has(field)) return [`${at} is ${value}`];
  if (typeof value !== 'object') return [];
  const isAlbum = value.mediaType === 'album' || (value.songCount !== undefined && value.created && !value.owner);
  const needed = value.isDir === false ? OF_SONG : isAlbum ? OF_ALBUM : [];
  return [
    ...needed.filter((name) => value[name] === undefined).map((name) => `${at}.${name} is missing`),
    ...Object.keys(value)
      .filter((name) => !names.has(name))
      .map((name) => `${at}.${name} is unknown`),
    ...Object.entries(value).flatMap(([name, inner]) => stumblingBlocks(inner, `${at}.${name}`)),
  ];
}

// --- the same in JSON and XML

type Tree = Record<string, unknown>;

function treeOfJson(value: any): Tree {
  if (typeof value !== 'object') return { text: String(value) };
  const tree: Tree = { text: String(value.value ?? '') };
  for (const [name, inner] of Object.entries(value)) {
    if (typeof inner !== 'object') tree[name] = String(inner);
    else if (!Array.isArray(inner) || inner.length > 0) tree[name] = [inner].flat().map(treeOfJson);
  }
  delete tree['value'];
  // Left out of XML on purpose, see xml.ts.
  delete tree['contributors'];
  return tree;
}

function treeOfXml(element: Element): Tree {
  const tree: Tree = { text: '' };
  for (const { name, value } of element.attributes) if (name !== 'xmlns') tree[name] = value;
  for (const node of element.childNodes) {
    if (node.nodeType === node.ELEMENT_NODE) ((tree[node.nodeName] ??= []) as Tree[]).push(treeOfXml(node as Element));
    else tree['text'] += node.nodeValue ?? '';
  }
  return tree;
}

const treeOfText = (xml: string): Tree =>
  treeOfXml(new DOMParser().parseFromString(xml, 'text/xml').documentElement as Element);

// --- calls

/** Values to try for each parameter, by its name or by the call and its name. */
type Examples = Readonly<Record<string, readonly (number | string | readonly string[])[]>>;

const NOBODYS = '0'.repeat(32);
const COMMON: Examples = {
  'deletePlaylist.id': [`pl-${NOBODYS}`],
  'stream.format': ['raw'],
  'stream.maxBitRate': [0],
  albumCount: [20],
  artistCount: [20],
  count: [20],
  fromYear: [1900],
  musicFolderId: [0],
  toYear: [2100],
  query: ['', '""', 'song'],
  rating: [4],
  size: [50],
  songCount: [20],
  songIndexToRemove: [0],
  time: [1_700_000_000_000],
  username: ['Anna'],
};

/** Other answers each time: songs by chance, and music that goes on meanwhile. */
const BY_CHANCE: ReadonlySet<string> = new Set([
  'getArtistInfo',
  'getArtistInfo2',
  'getRandomSongs',
  'getSimilarSongs',
  'getSimilarSongs2',
  'jukeboxControl',
]);

/** One call with the first example of each parameter, and one for each other example. */
function variantsOf({ name, parameters }: SpecifiedCall, examples: Examples): Values[] {
  const choices = parameters.map(({ name: parameter, schema }) => {
    const usual = schema.enum ?? [
      schema.type === 'integer' ? (schema.minimum ?? 0) : schema.type === 'boolean' ? 'true' : 'x',
    ];
    return [parameter, examples[`${name}.${parameter}`] ?? examples[parameter] ?? usual] as const;
  });
  const first = Object.fromEntries(choices.map(([parameter, [value]]) => [parameter, value]));
  return [
    first,
    ...choices.flatMap(([parameter, [, ...others]]) => others.map((value) => ({ ...first, [parameter]: value }))),
  ] as Values[];
}

/** Makes every call in every form. @returns the calls that never succeeded */
async function walk(t: Test, app: MusicApp, examples: Examples): Promise<string[]> {
  const refused: string[] = [];
  // Transcoding has tests of its own.
  for (const call of specifiedCalls().filter(({ name }) => !name.includes('Transcode'))) {
    let works = false;
    for (const values of variantsOf(call, { ...COMMON, ...examples })) {
      const title = `${call.name} ${JSON.stringify(values)}`;
      const response = await app.send(call.name, values);
      const type = response.headers.get('content-type') ?? '';
      if (response.status !== 200) t.fail(`${title}: ${response.status}`);
      if (!type.startsWith('application/json')) {
        await response.arrayBuffer();
        works = true;
        if (call.answer !== undefined || !/^(audio\/|image\/|application\/zip$)/.test(type))
          t.fail(`${title}: ${type}`);
        continue;
      }
      const json = (await response.json()) as any;
      const content = json['subsonic-response'];
      works ||= content.status === 'ok';
      const schema = call.answer ?? '#/x-files/schemas_SubsonicResponse_json';
      const faults = ajv.validate(`api${schema}`, json) ? stumblingBlocks(content, '') : [ajv.errorsText()];
      if (faults.length > 0 || /went wrong/.test(content.error?.message)) t.fail(title, { faults, content });
      if (values['type'] === 'random' || BY_CHANCE.has(call.name)) continue;
      const form = await app.ask(call.name, values, { post: true, view: true });
      if (!isDeepStrictEqual(form, content)) t.same(form, content, `a form with ${title}`);
      const xml = await (await app.send(call.name, { ...values, f: undefined })).text();
      const found = treeOfText(xml);
      const wanted = treeOfJson(content);
      if (!isDeepStrictEqual(found, wanted)) t.same(found, wanted, `XML of ${title}`);
    }
    if (!works) refused.push(call.name);
  }
  return refused;
}

const words = (text: string): string[] => text.trim().split(/\s+/);

/** Refused everywhere: things that we do not have, and stations without a valid address. */
const NEVER = words(`
  addChatMessage changePassword createInternetRadioStation createPodcastChannel createShare
  createUser deleteInternetRadioStation deletePodcastChannel deletePodcastEpisode
  deleteShare deleteUser downloadPodcastEpisode getAvatar getCaptions getPodcastEpisode getVideoInfo hls.m3u8
  refreshPodcasts updateInternetRadioStation updateShare updateUser`);

/** Refused where there is no music. */
const ABOUT_MUSIC = words(`
  createBookmark deleteBookmark
  createPlaylist download findSonicPath getAlbum getArtist getLyricsBySongId getPlaylist getSong getSonicSimilarTracks
  reportPlayback savePlayQueue savePlayQueueByIndex stream updatePlaylist`);

/** Refused where no machine is a loudspeaker. */
const ABOUT_SPEAKERS = ['jukeboxControl'];

/** Lists that apps expect, though nothing is in them. */
const EMPTY = {
  getAlbumList: { albumList: { album: [] } },
  getAlbumList2: { albumList2: { album: [] } },
  getArtists: { artists: { ignoredArticles: /El/, index: [] } },
  getBookmarks: { bookmarks: { bookmark: [] } },
  getGenres: { genres: { genre: [] } },
  getIndexes: { indexes: { ignoredArticles: /El/, index: [], lastModified: Number } },
  getInternetRadioStations: { internetRadioStations: { internetRadioStation: [] } },
  getLyrics: { lyrics: { value: '' } },
  getNewestPodcasts: { newestPodcasts: { episode: [] } },
  getNowPlaying: { nowPlaying: { entry: [] } },
  getPlayQueue: { playQueue: { username: 'Anna', changed: DATE, changedBy: String, entry: [] } },
  getPlaylists: { playlists: { playlist: [] } },
  getPodcasts: { podcasts: { channel: [] } },
  getScanStatus: { scanStatus: { scanning: false, count: 0 } },
  getShares: { shares: { share: [] } },
  getStarred2: { starred2: { artist: [], album: [], song: [] } },
  search3: { searchResult3: { artist: [], album: [], song: [] } },
};

t.test('an empty library answers every call as specified', { skip: noSpecification }, async (t) => {
  const app = await MusicApp.of(await settledPeer(t, await home(t)));
  await app.songs(0);
  for (const [call, content] of Object.entries(EMPTY)) t.match(await app.ask(call, { type: 'newest' }), content, call);
  const refused = await walk(t, app, { id: ['0'] });
  t.same(refused.sort(), [...NEVER, ...ABOUT_MUSIC, ...ABOUT_SPEAKERS].sort());
});

t.test('a library with everything answers every call as specified', { skip: noSpecification }, async (t) => {
  const { music, data } = await home(t);
  const cover = Buffer.concat([Buffer.from([0xff, 0xd8, 0xff, 0xe0]), Buffer.alloc(2_000, 1)]);
  const album = { album: 'Blue & <"Hour">', artist: 'Nora Feld', genre: 'Waltz', year: 2011, cover };
  const comments = [
    ['LYRICS', '[00:00.25]La la\n[00:00.50]La & lo'],
    ['COMPOSER', 'Ida Feld'],
    ['PERFORMER', 'Kit Arden (piano)'],
    ['BPM', '95.8'],
    ['ISRC', 'DEAB11500001'],
    ['MOOD', 'Calm'],
    ['ITUNESADVISORY', '2'],
    ['WORK', 'Sinfonia'],
    ['MOVEMENTNAME', 'Adagio'],
    ['REPLAYGAIN_TRACK_GAIN', '-6.54 dB'],
  ] as const;
  const files = {
    'first.flac': flac({ frequency: 300, tags: { ...album, title: 'First song', track: 1, comments } }),
    'second.mp3': await mp3({ frequency: 400, tags: { ...album, title: 'Second\u0007 song\ud83c\udfb5', track: 2 } }),
    'alone.mp3': await mp3({
      frequency: 500,
      tags: { title: 'Song of no album', artist: 'Nora Feld', genre: 'Audiobook' },
    }),
    'guest.mp3': await mp3({ frequency: 600, tags: { ...tags('Song of a guest'), albumArtist: 'Various Artists' } }),
    'no tags.wav': wav({ frequency: 700 }),
  };
  await Promise.all(Object.entries(files).map(([name, bytes]) => writeFile(join(music, name), bytes)));
  const peer = await settledPeer(t, { music, data });
  peer.core.house.devices.open({ id: randomId<DeviceId>(), type: 'speaker', person: '', isHere: true });
  const app = await MusicApp.of(peer);
  const found = await app.songs(Object.keys(files).length);
  const first = found.find(({ title }: any) => title === 'First song');
  const songs = found.map(({ id }: any) => id);
  const { playlist } = await app.ask('createPlaylist', { name: 'Road trip', songId: songs });
  const things = [first.id, first.albumId, first.artistId, playlist.id, '0', `so-${NOBODYS}`];
  await app.ask('star', { id: things.slice(0, 3) });
  await app.ask('scrobble', { id: songs });
  const second = found.find(({ id }: any) => id !== first.id);
  await app.ask('createBookmark', { id: second.id, position: 500, comment: 'Stopped <here>' });
  const refused = await walk(t, app, {
    id: things,
    'jukeboxControl.id': [songs],
    'savePlayQueue.id': [songs],
    'savePlayQueueByIndex.id': [songs],
    'scrobble.id': [songs],
    'unstar.id': [songs.at(-1)],
    albumId: [first.albumId],
    artist: ['Nora Feld'],
    artistId: [first.artistId],
    current: [first.id],
    endSongId: [songs.at(-1)],
    genre: ['Waltz'],
    mediaId: [first.id],
    playlistId: [playlist.id],
    songId: [songs],
    songIdToAdd: [first.id],
    startSongId: [first.id],
    title: ['First song'],
  });
  t.same(refused.sort(), NEVER);
});
