// What commands print fits the terminal, cannot command it, and keeps secrets out of logs.
import * as fc from 'fast-check';
import t from 'tap';
import { messageJson } from '../../../bin/monitor/message-text.ts';
import { eventLine } from '../../../bin/output/event-line.ts';
import { EventNames } from '../../../bin/output/event-names.ts';
import { roleTable } from '../../../bin/output/status.ts';
import { statusText } from '../../fixtures/parts/printed-status.ts';
import { colorsFor, columnsOf, songTable } from '../../../bin/output/table.ts';
import { fit, formatAge, formatBytes, formatSpan, printable, widthOf } from '../../../bin/output/text.ts';
import { playlistText } from '../../../bin/output/user-data.ts';
import { appLogin, passwordForLogs } from '../../../bin/start/app-login.ts';
import type { EventJson } from '../../../lib/api/log.ts';
import type { PlaylistPageJson } from '../../../lib/api/playlists.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { StatusJson } from '../../../lib/api/status.ts';
import { formatDuration } from '../../../lib/text/duration-text.ts';
import type { EpochId, NetworkId, PeerId } from '../../../lib/ids.ts';
import { program } from '../../../bin/program.ts';
import type { Message } from '../../../lib/protocol/messages.ts';
import { describeEvent } from '../../../peer/user-data/describe-event.ts';
import type { Names } from '../../../peer/user-data/base/kind.ts';
import { MARK } from '../../../peer/user-data/mark-records.ts';
import { ROLE_HOLDERS, SONGS, STATUS } from '../../fixtures/parts/example-json.ts';
import { NO_OFFER, NO_PULSE } from '../../sim/pulse.ts';

const plain = colorsFor({ isTTY: false });
const EVENT = { lamport: 12, origin: '0f'.repeat(16), epoch: '00'.repeat(8), seq: 1, settled: true, name: 'kitchen', at: null } as const;

t.test('wide characters take two columns, marks none', async (t) => {
  for (const [text, width] of [['abc', 3], ['雨の街', 6], ['한국', 4], ['é', 1], ['e\u0301', 1], ['ﾊﾝｶｸ', 4], ['Ａ', 2], ['🎵', 2], ['👩‍🚀', 2], ['❤️', 2], ['Öğül', 4], ['', 0], ['…', 1]] as const) {
    t.equal(widthOf(text), width, text);
  }
});

t.test('whatever the text, a fitted one is exactly as wide as asked', async (t) => {
  await fc.assert(
    fc.property(fc.string({ unit: 'grapheme' }), fc.integer({ min: 1, max: 40 }), (text, columns) => widthOf(fit(text, columns)) === columns),
    { numRuns: 2_000, seed: 3 },
  );
  t.equal(fit('雨の街角', 6), '雨の… ', 'never half a character');
  t.equal(fit('Sigur Rós', 6), 'Sigur…');
  t.equal(fit('7', 3, 'right'), '  7');
});

t.test('a title cannot command the terminal', async (t) => {
  t.equal(printable('a\x1b[2Jb\x07\r\n\u202ec\u009b31m'), 'a [2Jb    c 31m');
  const [song] = SONGS;
  const text = songTable([{ ...(song as NonNullable<typeof song>), title: '\x1b]0;owned\x07', artist: 'x\ny' }], { width: 100, colors: plain, total: 1, machines: [1] });
  t.notMatch(text, /[\x00-\x09\x0b-\x1f\x7f-\x9f]/);
  t.equal(text.split('\n').length, 2);
});

t.test('durations, ages and sizes read as people say them', async (t) => {
  t.same([0, 499, 61_000, 187_499, 3_599_600, 3_723_000].map(formatDuration), ['-', '0:00', '1:01', '3:07', '1:00:00', '1:02:03']);
  t.same([0, 12_000, 300_000, 7_200_000, 259_200_000].map(formatAge), ['0 s', '12 s', '5 min', '2 h', '3 d']);
  t.same([0, 0.44, 9.94, 9.96, 61.2, 999.4, 999.6, 1_312, 9_940, 9_960, 300_000].map(formatSpan), ['0 ms', '0.4 ms', '9.9 ms', '10 ms', '61 ms', '999 ms', '1 s', '1.3 s', '9.9 s', '10 s', '5 min']);
  t.same([0, 999, 1_000, 1_610_612_736, 999_499, 999_950, 10_737_418_240, 123_456_789].map(formatBytes), ['0 B', '999 B', '1 kB', '1.6 GB', '999 kB', '1 MB', '10.7 GB', '123 MB']);
});

t.test('a table of songs fits its terminal', async (t) => {
  const songs = SONGS;
  const machines = songs.map((_, i) => i % 3);
  for (const width of [40, 69, 70, 80, 133]) {
    for (const line of songTable(songs, { width, colors: plain, total: 75, machines }).split('\n')) t.ok(widthOf(line) <= width, `${width}: ${line}`);
  }
  t.equal(songTable([], { width: 80, colors: plain, total: 0, machines: [] }), 'No songs found');
});

t.test('status fits its terminal, however long the names are', async (t) => {
  const text = statusText(STATUS, { width: 100, colors: plain });
  for (const line of text.replaceAll(program, 'spotify-peer').split('\n')) t.ok(widthOf(line) <= 90, line);
  const status = STATUS;
  const studio = status.members[0] as StatusJson['members'][number];
  const textOf = (change: Partial<StatusJson>, width = 100): string => statusText({ ...status, ...change }, { width, colors: plain });
  const late = Array.from({ length: 9 }, (_, i) => ({ ...studio, id: String(i).repeat(32), name: `machine-${i}`, inSync: false }));
  const long = { ...studio, name: '雨'.repeat(31), inSync: false };
  const leases = { ...status.leases, gateway: { peer: long.id, token: null, heldMs: 5_000_000, heardMs: 5_000_000 } };
  for (const width of [60, 80, 100]) {
    const lines = textOf({ members: [long, ...late], leases, coordinator: { id: long.id, term: 123_456, ageMs: 5_000_000 } }, width).split('\n');
    for (const line of lines.filter((one) => !one.startsWith('music') && !one.startsWith('  '))) t.ok(widthOf(line) <= width, `${width}: ${line}`);
  }
});

t.test('the names of providers neither widen status nor command the terminal', async (t) => {
  const status = STATUS;
  const playback = { plays: 1_234, failures: 0, firstByteMs: { p50: 3.2, p99: 61 }, stalls: 0, stalledMs: 0, bytes: { own: 6e8, cache: 5e8, peers: 1e8 }, hedges: 2, wrongChunks: 0, providers: [] };
  const playedOf = (change: Partial<typeof playback> | { readonly providers: readonly { id: string; name: string; bytesPerSecond: number }[] }, width = 100): string => {
    const text = statusText({ ...status, playback: { ...playback, ...change } as StatusJson['playback'] }, { width, colors: plain });
    for (const line of text.split('\nplayback ')[1]?.split('\nsync')[0]?.split('\n') ?? []) t.ok(widthOf(line) <= width, line);
    return /^playback +([^]*?)\nsync/m.exec(text)?.[1]?.replaceAll(/\n +/g, '\n') ?? '';
  };
  for (const name of ['\x1b[2J', '\x1b[2J雨'.repeat(9)]) t.notMatch(playedOf({ providers: [{ id: 'c'.repeat(32), name, bytesPerSecond: 5 }] }, 133), /[\x00-\x09\x0b-\x1f]/);
});

t.test('on 80 columns, status lists the roles once and cuts none short', async (t) => {
  const text = statusText(STATUS, { width: 80, colors: plain });
  t.match(text, /^roles +gateway +studio/m);
  t.match(text, /^studio +online +- +192\.168\.1\.20:17784 +in sync/m);
  t.match(statusText(STATUS, { width: Infinity, colors: plain }), /ADDRESS +ROLES/, 'pipes keep the column');
});

t.test('status offers the shared address only while a computer is the gateway', async (t) => {
  const look = { width: 80, colors: plain };
  t.match(statusText(STATUS, look), 'spotify-peer.local');
  t.notMatch(statusText({ ...STATUS, leases: { ...STATUS.leases, gateway: null } }, look), 'spotify-peer.local');
});

t.test('the table of roles fits its terminal, and keeps each reason on one line', async (t) => {
  const roles = ROLE_HOLDERS;
  const hostile = roles.map((one) => ({ ...one, name: '\x1b[2J雨の街角'.repeat(5), why: 'x\n'.repeat(60), healthy: null }));
  for (const width of [40, 79, 80, 133]) {
    const shown = roleTable(hostile, { width, colors: plain }).split('\n');
    for (const line of shown.slice(0, shown.indexOf(''))) t.ok(widthOf(line) <= width, `${width}: ${line}`);
    t.notMatch(shown.join(''), /[\x00-\x1f]/);
    t.equal(shown.length, 2 * roles.length + 3, 'each reason stays on one line');
  }
  t.equal(roleTable([], { width: 80, colors: plain }).split('\n').length, 1);
});

t.test('a playlist fits its terminal', async (t) => {
  const [first, gone] = [SONGS[0] as SongJson, 'f'.repeat(32)];
  const items = [{ songId: first.id, song: first }, { songId: gone, song: null }].map((item, i) => ({ ...item, id: String(i).repeat(16), addedAtMs: 0 }));
  const page: PlaylistPageJson = { id: 'e'.repeat(32), name: 'Road trip', owner: 'Anna', songs: 2, createdAtMs: 0, items };
  const hostile = { ...page, name: '\x1b[2Jx', owner: 'a\nb' };
  for (const width of [40, 69, 70, 100]) {
    for (const line of playlistText(hostile, { width, colors: plain }).split('\n')) t.ok(widthOf(line) <= width && !/[\x00-\x1f]/.test(line), `${width}: ${line}`);
  }
});

t.test('an event of a newer version shows its key, which cannot command the terminal', async (t) => {
  const names: Names = { device: String, peer: String, song: async (id) => id, playlist: async (id) => id };
  const lineOf = (key: string): Promise<string> => eventLine({ ...EVENT, ...describeEvent({ key, value: new Uint8Array(1) }) } as EventJson, { names, colors: plain });
  t.match(await lineOf('constructor/x'), / constructor\/x$/);
  t.match(await lineOf('a\u001b[31m\nb'), / a \[31m b$/);
});

t.test('the name of a computer with another protocol cannot command the terminal', async (t) => {
  const otherVersions = [{ peer: null, name: '\x1b[2Jattic', address: '10.0.0.7:17784', version: 3 }];
  const text = statusText({ ...STATUS, network: { ...STATUS.network, version: 2, otherVersions } }, { width: 100, colors: plain });
  t.match(text, '[2Jattic');
  t.notMatch(text, '\x1b');
});

t.test('status tells how music apps log in, unless the machine has no server for them', async (t) => {
  const status = STATUS;
  const textOf = (appPassword: string | null | undefined): string => {
    const network = { ...status.network, appPassword } as StatusJson['network'];
    return statusText({ ...status, network }, { width: 90, colors: plain });
  };
  t.match(textOf('lusab-babad'), /^apps +any username, password lusab-babad$/m);
  for (const none of [null, undefined]) t.notMatch(textOf(none), /^apps/m);
  const closed = { ...status, network: { ...status.network, open: false, appPassword: null } };
  t.match(statusText(closed, { width: 90, colors: plain }), /^apps +.*user app-password NAME LABEL$/m, 'people have accounts');
});

t.test('the password of a closed network stays out of the lines of start', async (t) => {
  t.equal(appLogin({ open: true }, 'lusab-babad'), 'any username, password lusab-babad');
  t.match(appLogin({ open: false }, 'lusab-babad'), /^any username; to see the password, run: .*spotify-peer.* status$/);
  t.equal(passwordForLogs({ open: false }, 'lusab-babad'), null);
});

t.test('what the log named once is named again, and asked for once', async (t) => {
  const asked: string[] = [];
  const names = await EventNames.of({
    status: async () => STATUS,
    api: (async (route: string) => {
      asked.push(route);
      return [{ id: 'aa', name: 'Road trip' }];
    }) as any,
    song: async (id) => {
      asked.push(id);
      if (id === 'gone') throw new Error('not found');
      return { title: 'Rain', artist: 'Ada' } as SongJson;
    },
  });
  t.same([await names.song('x'), await names.song('x'), await names.song('gone')], ['Rain by Ada', 'Rain by Ada', 'song gone']);
  t.same([await names.playlist('aa'), await names.playlist('bb'), await names.playlist('bb')], ['Road trip', 'playlist bb', 'playlist bb']);
  t.same(asked, ['x', 'gone', 'GET /api/playlists', 'GET /api/playlists']);
  const event = (lamport: number, facts: object): EventJson => ({ ...EVENT, kind: 'playlist', key: 'playlist/bb', playlist: 'bb', lamport, ...facts }) as EventJson;
  const made = event(5, { playlistName: 'Night' });
  t.equal(names.read(made), undefined);
  t.equal(await names.playlist('bb'), 'Night', 'an event names it');
  t.equal(names.read(event(9, { playlistName: 'Dawn' })), made);
  t.equal(names.read(event(7, { playlistName: 'Dusk' })), undefined, 'what comes late is no change of what is already there');
  t.equal(await names.playlist('bb'), 'Dawn');
});

t.test('the monitor shows every message without a byte to read', async (t) => {
  const id = '0f'.repeat(16);
  const peer = id as PeerId;
  const nonce = new Uint8Array(16).fill(0xab);
  const operation = { origin: peer, epoch: '01'.repeat(8) as EpochId, seq: 4, lamport: 9 };
  const seen = (message: Message): unknown => JSON.parse(JSON.stringify(messageJson(message)));
  const beat = { kind: 'beat', port: 1, periodMs: 1_000, lamport: 3, root: new Uint8Array(8), head: { epoch: operation.epoch, seq: 4 }, heard: [], asks: false, network: id as NetworkId, user: true, pulse: NO_PULSE, offer: NO_OFFER } as const;
  t.same(seen(beat), { ...beat, root: '0'.repeat(16), head: '01010101:4' });
  t.same(seen({ kind: 'challenge', nonce, padding: nonce }), { kind: 'challenge', nonce: 'ab'.repeat(16) });
  t.same(seen({ kind: 'proof', nonce, counter: 7, publicKey: nonce, signature: nonce }), { kind: 'proof', nonce: 'ab'.repeat(16), counter: 7 });
  const rating = { ...operation, key: `rating/anna/song/${id}`, value: MARK.encode({ number: 4, rest: [] }) };
  const holding = { ...operation, seq: 5, key: `copy/${id}`, value: null };
  t.match(seen({ kind: 'operations', network: id as NetworkId, operations: [rating, holding] }), {
    network: id,
    origin: id,
    operations: [{ epoch: operation.epoch, seq: 4, lamport: 9, key: rating.key, bytes: rating.value.byteLength, profile: 'anna', rating: 4 }, { seq: 5, key: holding.key, bytes: null, kind: undefined }],
  });
});

t.test('colours are for terminals whose owner wants them', async (t) => {
  const painted = (stream: { isTTY?: boolean }, env: NodeJS.ProcessEnv): boolean => colorsFor(stream, env).bold('x') !== 'x';
  t.equal(painted({ isTTY: true }, { TERM: 'xterm' }), true);
  t.equal(painted({ isTTY: true }, { TERM: 'xterm', NO_COLOR: '1' }), false);
  t.equal(painted({ isTTY: true }, { TERM: 'dumb' }), false);
  t.equal(painted({}, { TERM: 'xterm', CI: '1' }), false);
  t.equal(columnsOf({ columns: 20 }), 40);
  t.equal(columnsOf({}), 100);
});
