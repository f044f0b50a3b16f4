// Loudness in a whole house: who measures what and when, and where the results appear.
import { execFileSync, spawnSync } from 'node:child_process';
import { rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { SongJson } from '../../../lib/api/songs.ts';
import { LOUDNESS_PREFIX } from '../../../lib/music/measured-loudness.ts';
import type { Peer } from '../../../peer/peer.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const skip = spawnSync('ffmpeg', ['-version']).error !== undefined && 'ffmpeg is not installed';
const AT_ONCE = { delayMs: 20, lookMs: 20, load: () => 0, isOnBattery: async () => false };

/** A stereo tone of 1 kHz has the loudness of its peak, so at -18 dB it needs no gain. */
const toneNeeding = (gainDb: number): string => `${10 ** ((-18 - gainDb) / 20)}*sin(2*PI*997*t)`;

function writeSong(folder: string, title: string, samples: string, tags: readonly string[] = []): void {
  const input = ['-f', 'lavfi', '-i', `aevalsrc='${samples}':c=stereo:d=4`];
  const metadata = [`title=${title}`, 'artist=Ida', ...tags].flatMap((tag) => ['-metadata', tag]);
  execFileSync('ffmpeg', ['-v', 'error', ...input, ...metadata, '-sample_fmt', 's16', join(folder, `${title}.flac`)]);
}

const gainsOf = (songs: readonly SongJson[]): Record<string, number | null> =>
  Object.fromEntries(
    songs.map(({ title, trackLoudness }) => [title, trackLoudness ? Math.round(trackLoudness.gainDb) : null]),
  );

async function levelled(peer: Peer, count: number): Promise<readonly SongJson[]> {
  const holds = (songs: readonly SongJson[]): boolean => songs.filter((song) => song.trackLoudness).length >= count;
  return (await until(`${count} songs have a gain`, () => songsOf(peer), holds)).value;
}

async function measurementsOn(peer: Peer): Promise<string[]> {
  const found: string[] = [];
  for await (const operations of (await peer.core.session()).store.registers(LOUDNESS_PREFIX))
    found.push(...operations.map((operation) => JSON.stringify(operation)));
  return found;
}

const get = async <T>(url: string): Promise<T> => (await (await fetch(url)).json()) as T;

t.test('untagged songs and cue tracks get gains on a computer without the files', { skip }, async (t) => {
  const attic = await home(t);
  const hall = await home(t);
  writeSong(attic.music, 'Loud', toneNeeding(-6), ['album=Reeds']);
  writeSong(attic.music, 'Quiet', toneNeeding(12), ['album=Reeds']);
  writeSong(attic.music, 'Tagged', toneNeeding(3), ['REPLAYGAIN_TRACK_GAIN=-9 dB', 'REPLAYGAIN_TRACK_PEAK=0.1']);
  writeSong(attic.music, 'Image', `if(lt(t,2),${toneNeeding(-4)},${toneNeeding(2)})`);
  const tracks = ['One', 'Two'].map(
    (title, i) => `TRACK 0${i + 1} AUDIO\nTITLE "${title}"\nINDEX 01 00:0${2 * i}:00\n`,
  );
  await writeFile(join(attic.music, 'Image.cue'), `TITLE "Live"\nFILE "Image.flac" WAVE\n${tracks.join('')}`);
  const holder = await settledPeer(t, attic, { loudness: AT_ONCE });
  const other = await settledPeer(t, hall, { loudness: AT_ONCE });

  const songs = await levelled(other, 5);
  const expected = { Loud: -6, Quiet: 12, Tagged: -9, One: -4, Two: 2 };
  t.strictSame(gainsOf(songs), expected);
  const { id, trackLoudness, albumLoudness } = songs.find(({ title }) => title === 'Quiet') as SongJson;
  t.equal(Math.round(albumLoudness?.gainDb ?? NaN), -6, 'the quiet song is too quiet to count for its album');
  const { value: passwords } = await until(
    'apps have a password',
    () => other.core.appPasswords(),
    (all) => all.length > 0,
  );
  const answer = await get<any>(`${other.httpUrl}/rest/getSong?f=json&u=anna&p=${passwords[0]}&id=so-${id}`);
  t.has(answer['subsonic-response'].song.replayGain, {
    trackGain: trackLoudness?.gainDb,
    trackPeak: trackLoudness?.peak,
    albumGain: albumLoudness?.gainDb,
    albumPeak: albumLoudness?.peak,
  });

  const before = await measurementsOn(other);
  t.equal(before.length, 4, 'each untagged song was measured once');
  await rm(join(attic.music, 'Loud.flac'));
  writeSong(attic.music, 'Renamed', toneNeeding(-6), ['album=Reeds']);
  writeSong(attic.music, 'New', toneNeeding(1));
  await rename(join(attic.music, 'Quiet.flac'), join(attic.music, 'Moved.flac'));
  await holder.core.folders.rescan();
  const gains = async () => gainsOf(await songsOf(other));
  await until('the changes arrive', gains, ({ Renamed, New }) => Renamed === -6 && New === 1);
  const after = await measurementsOn(other);
  t.equal(after.filter((each) => !before.includes(each)).length, 1, 'retagging and moving measure nothing again');

  const last = await gains();
  await Promise.all([holder.stop(), other.stop()]);
  t.strictSame(gainsOf(await levelled(await settledPeer(t, hall), 6)), last, 'after a restart');
});

t.test('a busy computer measures only queued songs, and none on battery', { skip }, async (t) => {
  const attic = await home(t);
  for (const [i, title] of ['First', 'Second', 'Other'].entries()) writeSong(attic.music, title, toneNeeding(i + 1));
  const now = { isOnBattery: true, load: 1, looks: 0 };
  const isOnBattery = async (): Promise<boolean> => ((now.looks += 1), now.isOnBattery);
  const peer = await settledPeer(t, attic, { loudness: { ...AT_ONCE, isOnBattery, load: () => now.load } });
  const songs = await songsOf(peer);
  const response = await fetch(`${peer.httpUrl}/api/queues/anna/${'ab'.repeat(16)}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${peer.core.token}` },
    body: JSON.stringify({ songs: songs.filter(({ title }) => title !== 'Other').map(({ id }) => id), playing: true }),
  });
  t.equal(response.status, 200);
  const looks = now.looks;
  await until(
    'it keeps waiting',
    () => now.looks,
    (count) => count > looks + 40,
  );
  t.strictSame(await measurementsOn(peer), []);

  const library = await (await peer.core.session()).catalog.library();
  const { version } = library;
  let events = 0;
  peer.core.onEvent(({ kind }) => kind === 'catalog' && (events += 1));
  now.isOnBattery = false;
  t.strictSame(gainsOf(await levelled(peer, 2)), { First: 1, Second: 2, Other: null });
  await until(
    'pages are told',
    () => events,
    (count) => count > 0,
  );
  const told = events;
  now.load = 0;
  await levelled(peer, 3);
  t.strictSame([events, library.version], [told, version], 'other results outdate no list and no page');
});
