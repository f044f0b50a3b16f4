// What callers send and accept in the small requests. Released versions rely on these exact values.
import t, { type Test } from 'tap';
import { encode } from '../../../lib/codec.ts';
import { type DeviceId, type FileId, idToBytes, type PayloadId, type PeerId, type SongId } from '../../../lib/ids.ts';
import { StoredNames } from '../../../peer/copies/names/stored-names.ts';
import { FollowedFiles } from '../../../peer/features/imports/followed-files.ts';
import { pathHash } from '../../../peer/features/imports/following/file-ref.ts';
import { RequestedScans } from '../../../peer/library/requested-scans.ts';
import { Turns } from '../../../peer/lookup/turns.ts';
import { SharedTrust } from '../../../peer/members/shared-trust.ts';
import { Reachability } from '../../../peer/doctor/reachability.ts';
import { House } from '../../../peer/playback/house.ts';
import { SpeakerSound } from '../../../peer/playback/speaker-sound.ts';
import { done } from '../../../peer/recovery/outcome.ts';
import { PutBack } from '../../../peer/recovery/put-back.ts';
import { StationRelay } from '../../../peer/features/stations/relay.ts';
import { verifyRemoteFile } from '../../../peer/verification/remote-file.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';

const SELF = '11'.repeat(16) as PeerId;
const PEER = '22'.repeat(16) as PeerId;
const SONG = '33'.repeat(16) as SongId;
const DEVICE = '44'.repeat(16) as DeviceId;
const FILE = { payload: '55'.repeat(16) as PayloadId, file: '66'.repeat(16) as FileId };
const FILE_BYTES = [idToBytes(FILE.payload), idToBytes(FILE.file)];
const { signal } = new AbortController();
const ignore = async (): Promise<void> => undefined;

/** Another computer that expects these requests in order. The test must make `assertions` more assertions. */
function expecting(
  t: Test,
  exchanges: [method: string, params: unknown, response: unknown][],
  { assertions = 0 } = {},
) {
  t.plan(exchanges.length + assertions);
  async function request(...sent: [string, unknown]): Promise<unknown> {
    const [method, params, response] = exchanges.shift() ?? [];
    t.same(encode(sent.slice(0, 2)), encode([method, params]));
    return response;
  }
  const members = {
    ask: (_: PeerId, method: string, params: unknown) => request(method, params),
    online: () => [PEER],
    isOnline: () => true,
    nameOf: () => 'attic',
  };
  const clock = new ManualClock();
  const options = {
    clock,
    tasks: testTasks({ clock }),
    onError: t.threw,
    self: () => SELF,
    members: async () => members,
    session: async () => ({ members }),
  };
  return { request, members, clock, options };
}

t.test('scan sends a bare flag', async (t) => {
  const { options } = expecting(t, [['scan', true, true]]);
  await new RequestedScans({ ...options, rescan: ignore, isReadingFiles: () => false }).start();
});

t.test('lookup turns name their service, and a pause may be fractional', async (t) => {
  const { members, clock } = expecting(t, [
    ['lookup-begin', 'lrclib', 0],
    ['lookup-end', ['lrclib', 0.5], null],
  ]);
  const turns = new Turns({ self: SELF, members, clock, isOn: () => true });
  await clock.advance(2_000);
  await turns.begin('lrclib', signal);
  turns.end('lrclib', 0.5);
});

t.test('speaker requests send the device and a number', async (t) => {
  const { options } = expecting(
    t,
    [
      ['speaker-volume', [idToBytes(DEVICE), 40], null],
      ['speaker-sound', [idToBytes(DEVICE), 1], 'muted'],
    ],
    { assertions: 1 },
  );
  await new House(options as never).setSpeakerVolume({ id: DEVICE, machine: PEER }, 40);
  const activities = async () => new Map([[PEER, { devices: [{ id: DEVICE }] }]]);
  t.equal(await new SpeakerSound({ ...options, activities } as never).check(DEVICE, { unmutes: true }), 'muted');
});

t.test('station-status returns the title before the problem', async (t) => {
  const { options } = expecting(t, [['station-status', idToBytes(SONG), ['News', null]]], { assertions: 1 });
  t.same(await new StationRelay(options as never).statusOf(SONG), { title: 'News', problem: null });
});

t.test('follow-playlist sends the hashes of either a path or a copy', async (t) => {
  const { options } = expecting(t, [
    ['follow-playlist', ['Anna', 'anna', null, true, pathHash('a.m3u'), null], null],
    ['follow-playlist', ['Anna', 'anna', 'Mix', false, null, ['n', 'c']], null],
  ]);
  const here = {
    music: { files: { onChange: ignore } },
    playlistPaths: async () => ({ paths: [] }),
    folders: () => [],
  };
  const files = new FollowedFiles({ ...options, ...here } as never);
  const who = { name: 'Anna', profile: 'anna' };
  await files.follow({ path: 'a.m3u' }, { who, isPrivate: true } as never);
  await files.follow({ copy: { name: 'n', content: 'c' } }, { who, name: 'Mix', isPrivate: false } as never);
});

t.test('put-back sends its songs as bytes', async (t) => {
  const { members } = expecting(t, [['put-back', [idToBytes(SONG), false], [1, 2, null, '']]], { assertions: 1 });
  const session = async () => ({ members, catalog: { complete: ignore }, trash: { songsIn: async () => [] } });
  const trashed = { list: async () => [{ id: SONG, computer: PEER }], refresh: ignore };
  const hooks = { uploadsInTrash: { trashed } };
  t.same(await new PutBack({ id: SELF, session, hooks } as never).run([SONG]), done(1, 2));
});

t.test('verify sends the payload before the file', async (t) => {
  const { request } = expecting(t, [['verify', [...FILE_BYTES, true, false], 'damaged']], { assertions: 1 });
  const paths = { sync: (_: PeerId, work: (link: unknown) => unknown) => work({ request }) };
  const file = { peer: PEER, description: FILE, isOriginal: false };
  t.equal(await verifyRemoteFile(file as never, paths as never, signal), 'damaged');
});

t.test('stored-names returns JSON', async (t) => {
  const names = [{ path: 'a.mp3', computer: PEER, folderId: SONG, folder: '', changedMs: 1 }];
  const { options, members } = expecting(t, [['stored-names', FILE_BYTES, JSON.stringify(names)]], { assertions: 1 });
  const stored = new StoredNames({
    ...options,
    members,
    network: { open: false },
    shutdown: { add: ignore },
    cache: { folder: t.testdir() },
  } as never);
  t.match(await stored.find(FILE, [PEER]), names);
});

t.test('trust sends the subnet before the router', async (t) => {
  const lan = { cidr: '192.0.2.0/24', router: '02:00:00:00:00:01', upnpIds: [], contains: () => true };
  const { request, options } = expecting(t, [['trust', [lan.cidr, lan.router], false]]);
  const lans = { undecided: [lan], lookalikesOf: () => [] };
  const connections = () => [{ purpose: 'control', hello: { peer: PEER }, endpoints: {}, request }];
  await new SharedTrust({ ...options, lans, connections, isHousehold: () => true } as never).askNeighbours();
});

t.test('links lists five fields for each member', async (t) => {
  const links = () => [{ peer: PEER, name: 'attic', distant: true, lastHeardMs: 1.6, tunnel: '' }];
  const method = new Reachability({ clock: new ManualClock(), links } as never).handlers().get('links');
  t.strictSame(await method?.handler(null, {} as never), {
    kind: 'value',
    value: [[idToBytes(PEER), 'attic', true, 2, '']],
  });
});
