// Music apps as remote controls: the calls of a "jukebox" play and control music on a speaker of the house.
import type { SongJson } from '../../../lib/api/songs.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { SongId } from '../../../lib/ids.ts';
import { QUEUE_SONGS_MAX } from '../../../lib/limits.ts';
import { changeDevice } from '../../playback/change-device.ts';
import { type JukeboxAction, jukeboxChange } from '../../playback/jukebox.ts';
import { songsOfEntries } from '../../playback/queue-json.ts';
import type { HouseDevice, HouseQueue } from '../../playback/remote.ts';
import { GUESTS_LISTEN } from '../auth/access.ts';
import { type Content, Refusal } from './response.ts';
import type { Call, Endpoints } from './endpoint.ts';
import { songIdOf } from './ids.ts';
import { toSubsonicSongs } from './to-subsonic.ts';
import { command } from '../../../lib/system/command.ts';
import { playbackAccessOf, viewerOf } from './viewer.ts';

interface Jukebox {
  readonly speaker: HouseDevice;
  /** The queue that the speaker follows; undefined before its first song, or if the app's user may not see it. */
  readonly queue: HouseQueue | undefined;
  /** The queue's songs that the library has, each with its index in the queue. The indexes that apps send and get are
   *  positions in this list. */
  readonly songs: readonly { readonly song: SongJson; readonly index: number }[];
}

/** Chooses the error code for a refusal. Apps leave jukebox mode on `notAllowed`. A `status` request gets another code,
 *  because some apps would show an error when they are only looking for a jukebox. */
const refuse = ({ parameters }: Call, why: string): Refusal =>
  new Refusal(parameters.maybeText('action') === 'status' ? 'other' : 'notAllowed', why);

/** Chooses the speaker, because the protocol has only one jukebox: the speaker that the person is using, else this
 *  computer's, else another computer's. A network speaker only counts once the person has chosen it, because it may be
 *  somebody's TV. */
async function jukeboxOf(call: Call): Promise<Jukebox> {
  const { peer, who } = call;
  const [devices, queues] = await Promise.all([peer.remote.devices(), playbackAccessOf(call).queues()]);

  const speakers = devices.filter(({ type }) => type === 'speaker');
  // The latest queue comes first.
  const own = queues.filter(({ profile }) => profile === who.profile).flatMap((queue) => queue.devices);
  const used = own.flatMap((device) => speakers.find(({ id }) => id === device) ?? []);
  const computers = speakers.filter(({ network }) => network === undefined);
  const speaker = used[0] ?? computers.find(({ machine }) => machine === peer.id) ?? computers[0];
  if (speaker === undefined)
    throw refuse(
      call,
      `no speaker is available: turn one on in a computer's Settings, or run \`${command('start --speaker')}\``,
    );

  const queue = queues.find((one) => one.devices.includes(speaker.id));
  const found = queue ? await songsOfEntries(peer, queue, queue.queue.entries) : [];
  return { speaker, queue, songs: found.flatMap((song, index) => (!song || song.isStation ? [] : [{ song, index }])) };
}

async function change(call: Call, { speaker, queue }: Jukebox, action: JukeboxAction): Promise<void> {
  const found = jukeboxChange(action, { who: call.who, speaker: speaker.id, queue });
  if (!found) return;

  // Only `add` brings songs into someone else's queue. A person's own queue skips what is outside their limit.
  const isSent = action.kind === 'add' && found.owner.who.profile !== call.who.profile;
  if (isSent) await playbackAccessOf(call).checkAdded(action.songs);
  await call.peer.remote.change(found.owner, { ...found.update, isSent }, (await viewerOf(call)).profile);
}

/** The index in the queue of the song that the app names. */
function indexIn({ parameters }: Call, { songs }: Jukebox): number {
  const entry = songs[parameters.whole('index')];
  if (entry === undefined) throw new Refusal('other', 'the jukebox has no song at this index');
  return entry.index;
}

/** @throws PeerError TOO_LARGE */
function idsIn({ parameters }: Call): SongId[] {
  const songs = parameters.texts('id').filter(Boolean).map(songIdOf);
  if (songs.length > QUEUE_SONGS_MAX)
    throw new PeerError('TOO_LARGE', `a queue can have at most ${QUEUE_SONGS_MAX} songs`);
  return songs;
}

type Action = (call: Call, jukebox: Jukebox) => Promise<void>;

const ACTIONS: Readonly<Record<string, Action>> = {
  get: async () => undefined,
  status: async () => undefined,
  start: (call, jukebox) => change(call, jukebox, { kind: 'start' }),
  stop: (call, jukebox) => change(call, jukebox, { kind: 'stop' }),
  set: (call, jukebox) => change(call, jukebox, { kind: 'set', songs: idsIn(call) }),
  skip: (call, jukebox) => {
    const index = indexIn(call, jukebox);
    const offset = call.parameters.maybeWhole('offset');
    // Feishin skips to the first song after each stop. All other apps expect the song to start.
    const starts = call.parameters.maybeText('c') !== 'Feishin';
    return change(call, jukebox, { kind: 'skip', index, offsetMs: offset && offset * 1_000, starts });
  },
  add: (call, jukebox) => change(call, jukebox, { kind: 'add', songs: idsIn(call) }),
  clear: (call, jukebox) => change(call, jukebox, { kind: 'clear' }),
  remove: (call, jukebox) => change(call, jukebox, { kind: 'remove', index: indexIn(call, jukebox) }),
  shuffle: (call, jukebox) => change(call, jukebox, { kind: 'shuffle' }),
  setGain: async ({ peer, parameters }, { speaker }) => {
    const gain = Number(parameters.text('gain'));
    if (!(gain >= 0 && gain <= 1)) throw new Refusal('other', 'gain must be between 0 and 1');
    await changeDevice(peer, speaker.id, { volume: Math.round(gain * 100) });
  },
};

async function jukeboxControl(call: Call): Promise<Content> {
  const name = call.parameters.text('action');
  const action = Object.hasOwn(ACTIONS, name) ? ACTIONS[name] : undefined;
  if (action === undefined) throw new Refusal('other', `unknown jukebox action ${name}`);
  if (call.who.app?.account.rank === 'guest' && name !== 'get' && name !== 'status') throw refuse(call, GUESTS_LISTEN);

  await action(call, await jukeboxOf(call));

  const { speaker, queue, songs } = await jukeboxOf(call);
  const at = songs.findIndex(({ index }) => index === queue?.place.index);
  // Apps step up and down from this value, so an unknown volume must not read as the maximum.
  const gain = (speaker.volume ?? (speaker.network ? 0 : 100)) / 100;
  const status = {
    currentIndex: at,
    playing: queue?.place.playing ?? false,
    gain,
    // The specification asks for a whole number between 0 and 1. Apps read `gain`.
    volume: Math.ceil(gain),
    position: Math.max(0, Math.floor((queue?.place.positionMs ?? 0) / 1_000)),
  };
  if (name !== 'get') return { jukeboxStatus: status };

  const entry = await toSubsonicSongs(
    call,
    songs.map(({ song }) => song),
  );
  return { jukeboxPlaylist: { ...status, entry } };
}

export const jukebox: Endpoints = { jukeboxControl };
