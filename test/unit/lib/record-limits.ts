// Stored records that are too large are refused or shortened.
import t from 'tap';
import { encode } from '../../../lib/codec.ts';
import * as limits from '../../../lib/limits.ts';
import { HERE } from '../../../lib/protocol/forget.ts';
import { COPIES } from '../../../lib/protocol/setting.ts';
import { decodeLayout } from '../../../peer/copies/protection/layout-register.ts';
import { playlistBackup } from '../../../peer/user-data/playlists/playlist-backup.ts';
import { profileBackup } from '../../../peer/user-data/profile-backup.ts';
import { SESSION } from '../../../peer/user-data/queues/session-record.ts';

const ID = 'ab'.repeat(16);
const BAD_OPERATION = { code: 'BAD_OPERATION' };

const repeated = <T>(length: number, item: T): T[] => Array.from({ length }, () => item);

t.test('an answer and the number of copies may have 64 bytes, including newer fields', async (t) => {
  const ofSize = (bytes: number) => encode([2, 'x'.repeat(bytes - 4)]);
  for (const format of [HERE, COPIES]) {
    t.doesNotThrow(() => format.decode(ofSize(64)));
    t.throws(() => format.decode(ofSize(65)), BAD_OPERATION);
  }
});

t.test("damage after the limit of a layout's lists is ignored", async (t) => {
  const { disks, ids } = limits.DISK_LAYOUT_MAX;
  const disk = [true, []];
  const value = encode([1, disk, [...repeated(disks, disk), 'damaged'], [...repeated(ids, 'id'), 7]]);
  t.equal(decodeLayout(value)?.layout.music.length, disks);
  t.equal(decodeLayout(value)?.layout.addresses.length, ids);
});

t.test('a session with too many songs or devices, or too long a list, is refused', async (t) => {
  const id = Buffer.from(ID, 'hex');
  const sessionOf = ({ songs = 1, devices = 1, listLength = 1 }) => {
    const sounding = [9, repeated(devices, id), 1, 2, 0, 3];
    const cursor = [1, 2, listLength, 'a0', 3, 0, 0, 1, 4];
    return encode([repeated(songs, id), 0, 0, true, 9, null, sounding, null, cursor]);
  };
  const maximums = {
    songs: limits.QUEUE_WINDOW_SONGS_MAX,
    devices: limits.QUEUE_DEVICES_MAX,
    listLength: 2 * limits.QUEUE_SONGS_MAX,
  };

  for (const [name, max] of Object.entries(maximums)) {
    t.doesNotThrow(() => SESSION.decode(sessionOf({ [name]: max })), name);
    t.throws(() => SESSION.decode(sessionOf({ [name]: max + 1 })), BAD_OPERATION, name);
  }
});

t.test("a playlist's line loses its excess sources, and is refused if its rules are too large", async (t) => {
  const parse = playlistBackup.parsers.playlist;
  const line = { id: ID, profile: 'anna', name: 'Walk', createdAtMs: 1, visibility: 'private', comment: '', items: [] };
  const sources = repeated(limits.FOLLOWED_SOURCES_MAX, { reader: ID, name: ID, place: ID, content: ID });

  t.strictSame(parse({ ...line, follows: { round: 1, sources: [...sources, 'damaged'] } }).follows?.sources, sources);
  t.throws(() => parse({ ...line, rules: { all: 'x'.repeat(limits.SMART_RULES_BYTES_MAX) } }), { code: 'BAD_FILE' });
});

t.test("a profile's line keeps only its latest names", async (t) => {
  const names = Array.from({ length: limits.PROFILE_NAMES_MAX }, (_, index) => `Name ${index}`);
  const line = { name: 'Anna', privateListening: true, usedForRecommendations: true, laterNames: [7, ...names] };
  t.strictSame(profileBackup.parsers.profile(line).laterNames, names);
});
