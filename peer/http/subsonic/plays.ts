// Calls about what people listen to: plays, what plays now, and the queue that one app hands to the next.
import { contentId, type DeviceId, type SongId } from '../../../lib/ids.ts';
import { QUEUE_SONGS_MAX } from '../../../lib/limits.ts';
import type { Millis, WallClock } from '../../../lib/time.ts';
import { songWithin } from '../../library/scope.ts';
import type { PlayerState } from '../../playback/players.ts';
import { UNDATED_BEFORE } from '../../user-data/play.ts';
import { isLocalRequest } from '../auth/origins.ts';
import { type Content, Refusal } from './response.ts';
import { toSubsonicDate } from './format/date.ts';
import type { Call, Endpoints } from './endpoint.ts';
import { parseSubsonicId, songIdOf, toSubsonicSongId } from './ids.ts';
import { songEntriesOf, toSubsonicSongs } from './to-subsonic.ts';
import { playbackAccessOf, viewerOf } from './viewer.ts';

const A_MINUTE: Millis = 60_000;
/** A song counts as played after half of its length, or after this long if that comes first. */
const PLAYED_MS_MAX: Millis = 4 * A_MINUTE;

const appOf = ({ parameters }: Call): string => parameters.maybeText('c') || 'music app';
const playerOf = (call: Call): string => `${appOf(call)} of ${call.who.name}`;

function setPlaying(call: Call, song: SongId, how: { readonly state: PlayerState; readonly positionMs: Millis }): void {
  const person = call.who.name;
  const app = appOf(call);
  const isHere = isLocalRequest(call.request);
  call.peer.house.players.set({ player: playerOf(call), person, app, song, isHere, at: Date.now(), ...how });
}

/** An app that gets no answer may report the same play to another machine. Reports with the same time count once. */
async function record({ peer, who }: Call, song: SongId, at: WallClock | undefined): Promise<void> {
  const listenedMs = (await peer.songs.get(song))?.durationMs ?? 0;
  await peer.people(({ plays: all }) => all.played(who, song, { listenedMs, at, once: at !== undefined }));
}

/** Records the play of the song that the app is playing, or has just played. */
async function recordCurrent(call: Call, song: SongId): Promise<void> {
  const { house, songs, clock } = call.peer;
  const lengthMs = (await songs.get(song))?.durationMs ?? 0;
  await record(call, song, house.players.timeOfPlay({ player: playerOf(call), song, at: clock.wall() }, lengthMs));
}

/** The boundary between the two units: 1973 in milliseconds, and the year 5138 in seconds. */
const SECONDS_BELOW = 1e11;

const UNIX_TIME = /^\d{1,15}(?:\.\d+)?$/;
const ISO_TIME = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d/;
/** The plus sign of a time zone arrives as a space if the app doesn't escape it. */
const UNESCAPED_PLUS = /(?<=:\d\d(?:\.\d+)?) (?=\d\d:?\d\d$)/;

/** The specification asks for milliseconds. Older versions of Amperfy send seconds, and Navic sends a date.
 *  @returns undefined for a time that can't be read, so that the play is recorded anyway */
function timeOf(text: string): WallClock | undefined {
  let time = NaN;
  if (ISO_TIME.test(text)) time = Date.parse(text.replace(UNESCAPED_PLUS, '+'));
  else if (UNIX_TIME.test(text)) {
    const count = Number(text);
    time = Math.round(count >= UNDATED_BEFORE && count < SECONDS_BELOW ? count * 1_000 : count);
  }
  return time > 0 ? time : undefined;
}

/** Apps queue their plays, so none is refused because of its time or its song (see queued.ts). */
async function scrobble(call: Call): Promise<Content> {
  const { parameters } = call;
  const ids = parameters.texts('id');
  if (ids.length === 0) throw new Refusal('parameterMissing', 'the parameter id is missing');
  const isSubmission = parameters.flag('submission', true);

  // Some versions of Amperfy call the time `date`.
  const times = parameters.texts(parameters.has('time') ? 'time' : 'date').map(timeOf);
  const heard = ids.flatMap((shown, i) => {
    const thing = parseSubsonicId(shown);
    return thing?.kind === 'song' ? [{ song: thing.id as SongId, at: times[i] }] : [];
  });
  const last = heard.at(-1);
  if (last === undefined) return {};

  if (!isSubmission) setPlaying(call, last.song, { state: 'playing', positionMs: 0 });
  else if (ids.length === 1 && last.at === undefined) await recordCurrent(call, last.song);
  else for (const { song, at } of heard) await record(call, song, at);
  return {};
}

const STATES: ReadonlySet<string> = new Set(['starting', 'playing', 'paused', 'stopped'] satisfies PlayerState[]);

/** An app that reports its position leaves it to the server to count the play. */
async function reportPlayback(call: Call): Promise<Content> {
  const { peer, parameters } = call;
  if (parameters.text('mediaType') !== 'song') throw new Refusal('notFound', 'only songs are supported');
  const song = songIdOf(parameters.text('mediaId'));
  const positionMs = parameters.whole('positionMs');
  const state = parameters.text('state') as PlayerState;
  if (!STATES.has(state)) throw new Refusal('other', 'unknown playback state');

  setPlaying(call, song, { state, positionMs });
  if (state !== 'stopped' || parameters.flag('ignoreScrobble', false)) return {};

  const durationMs = (await peer.songs.get(song))?.durationMs ?? 0;
  if (positionMs >= Math.min(PLAYED_MS_MAX, durationMs / 2 || PLAYED_MS_MAX)) await recordCurrent(call, song);
  return {};
}

interface NowPlaying {
  readonly song: SongId;
  readonly playing: Content & { readonly username: string };
}

/** The songs that players, such as music apps, have recently reported to this machine. */
const onApps = ({ peer }: Call, now: WallClock): readonly NowPlaying[] =>
  peer.house.players.at(now).map(({ person, app, song, state, positionMs, at }) => {
    const minutesAgo = Math.floor((now - at) / A_MINUTE);
    return { song, playing: { username: person, minutesAgo, playerId: 0, playerName: app, state, positionMs } };
  });

/** Music of web pages and speakers, in the whole house. */
async function onDevices({ peer }: Call, now: WallClock): Promise<readonly NowPlaying[]> {
  const [devices, queues] = await Promise.all([peer.remote.devices(), peer.remote.queues()]);
  return devices.flatMap(({ id, name, type }) => {
    const queue = queues.find((one) => one.place.playing && one.devices.includes(id));
    const song = queue?.queue.songs[queue.place.index];
    if (queue === undefined || song === undefined) return [];

    const minutesAgo = Math.max(0, Math.floor((now - queue.queue.at) / A_MINUTE));
    const positionMs = Math.max(0, Math.round(queue.place.positionMs));
    const player = { playerId: 0, playerName: name ?? type, state: 'playing', positionMs };
    return [{ song, playing: { username: queue.person, minutesAgo, ...player } }];
  });
}

async function getNowPlaying(call: Call): Promise<Content> {
  const now = Date.now();
  const viewer = await viewerOf(call);
  const entry = [];
  for (const { song, playing } of [...onApps(call, now), ...(await onDevices(call, now))]) {
    if (!viewer.seesListeningOf(playing.username)) continue;
    const known = await playbackAccessOf(call).song(song);
    const [shown] = await toSubsonicSongs(call, known ? [known] : []);
    if (shown !== undefined) entry.push({ ...shown, ...playing });
  }
  return { nowPlaying: { entry } };
}

// --- queues

/** The device under which all apps of a person share one queue, so that one app continues where another stopped. */
const APPS = contentId<DeviceId>('device', 'music apps');

async function saveQueue(call: Call, indexOf: (songs: readonly SongId[]) => number): Promise<Content> {
  const { peer, who, parameters } = call;
  const all = parameters.texts('id').filter(Boolean).map(songIdOf);
  if (all.length > QUEUE_SONGS_MAX) throw new Refusal('other', `a queue can have at most ${QUEUE_SONGS_MAX} songs`);
  const index = all.length === 0 ? 0 : indexOf(all);
  if (index < 0 || index >= Math.max(1, all.length)) throw new Refusal('other', 'the current song is not in the queue');

  const queue = {
    songs: all,
    index,
    positionMs: parameters.maybeWhole('position') ?? 0,
    playing: false,
    app: appOf(call),
  };
  await peer.remote.save({ who, device: APPS }, queue);
  return {};
}

interface ShownQueue {
  readonly queue: Content;
  /** Index of the current song; undefined in an empty queue. */
  readonly index: number | undefined;
  readonly current: string | undefined;
}

/** The queue without songs that nobody has any more, and without those outside the limit. */
async function queueShown(call: Call): Promise<ShownQueue> {
  const { peer, who, scope } = call;
  const saved = (await peer.remote.queues()).find(
    ({ profile, device }) => profile === who.profile && device === APPS,
  )?.queue;
  const library = await (await peer.session()).catalog.library();
  const songs = (saved?.songs ?? []).filter((id) => library.song(id) && songWithin(library, scope.limit, id) === id);

  const here = new Set<string>(songs);
  const before = saved?.songs.slice(0, saved.index).filter((id) => here.has(id)).length ?? 0;
  const index = songs.length === 0 ? undefined : Math.min(before, songs.length - 1);
  const current = index === undefined ? undefined : toSubsonicSongId(songs[index] as SongId);

  // If the current song is gone, the song that takes its place starts from the beginning.
  const isCurrentGone = !here.has(saved?.songs[saved.index] ?? '');
  const positionMs = isCurrentGone ? 0 : saved?.positionMs;

  const queue = {
    username: who.name,
    changed: toSubsonicDate(saved?.at ?? 0),
    changedBy: saved?.app ?? 'spotify-peer',
    position: index === undefined ? undefined : positionMs,
    entry: await songEntriesOf(call, songs),
  };
  return { queue, index, current };
}

export const plays: Endpoints = {
  scrobble,
  reportPlayback,
  getNowPlaying,
  savePlayQueue: (call) => {
    const current = call.parameters.maybeText('current');
    return saveQueue(call, (songs) => (current ? songs.indexOf(songIdOf(current)) : 0));
  },
  savePlayQueueByIndex: (call) => saveQueue(call, () => call.parameters.whole('currentIndex')),
  getPlayQueue: async (call) => {
    const { queue, current } = await queueShown(call);
    return { playQueue: { ...queue, current } };
  },
  getPlayQueueByIndex: async (call) => {
    const { queue, index } = await queueShown(call);
    return { playQueueByIndex: { ...queue, currentIndex: index } };
  },
};
