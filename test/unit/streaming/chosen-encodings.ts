// Which encoding a request gets, as computers come and go.
import { once } from 'node:events';
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import type { AudioSource } from '../../../peer/streaming/audio-source.ts';
import { ChosenEncodings, type StreamRequest } from '../../../peer/streaming/chosen-encodings.ts';
import type { Song } from '../../../storage/library/song-view.ts';
import { describeFile } from '../../fixtures/description.ts';
import { bytesOf } from '../../fixtures/whole-peer.ts';

function encoding(): Song {
  const shown = { description: describeFile(), providers: [], owners: [] };
  const id = shown.description.song;
  return { id, shown, files: [shown], providers: [], owners: [], copiers: [], copies: new Map() };
}

async function silence(signal: AbortSignal): Promise<never> {
  if (!signal.aborted) await once(signal, 'abort');
  throw new PeerError('CANCELLED', 'no longer needed');
}

function house() {
  const flac = encoding();
  const mp3 = encoding();
  const listed = new Set([flac, mp3]);
  const online = new Set([flac, mp3]);
  const frozen = new Set<Song>();
  const distant = new Set<Song>();
  const overdue = new Set<Song>();
  const chosen = new ChosenEncodings({
    isOverdue: (song) => overdue.has(song),
    isDistant: (song) => distant.has(song),
    encodingsOf: async () => [...listed],
    isPlayable: async (song) => online.has(song),
    probe: async (song, signal) => (frozen.has(song) ? silence(signal) : undefined),
  });
  const choose = (request: StreamRequest = {}): Promise<Song> => chosen.choose(flac, request);
  const read = (parts: AudioSource['read']): Promise<Buffer> => {
    const source = { bytes: 1, contentType: '', etag: '', fileName: '', read: parts };
    return bytesOf(chosen.watch(source, { song: flac, encoding: flac }));
  };
  return { flac, mp3, listed, online, frozen, distant, overdue, chosen, choose, read };
}

t.test('a new stream gets the best encoding that is online', async (t) => {
  const { flac, mp3, online, choose } = house();
  t.equal(await choose({ client: 'a' }), flac);
  online.delete(flac);
  t.equal(await choose({ client: 'a' }), mp3);
  online.add(flac);
  t.equal(await choose({ client: 'a' }), flac);
  online.clear();
  t.equal(await choose(), flac, 'and waits for its own if none is');
});

t.test('a nearby MP3 is preferred to a distant FLAC', async (t) => {
  const { flac, mp3, distant, frozen, choose } = house();
  distant.add(flac);
  t.equal(await choose(), mp3);
  distant.add(mp3);
  t.equal(await choose(), flac, 'the better format wins if both are distant');
  distant.delete(mp3);
  frozen.add(mp3);
  t.equal(await choose(), flac, 'or if the nearby one does not answer');
});

t.test('a new stream moves on from an encoding that does not answer', async (t) => {
  const { flac, mp3, frozen, choose } = house();
  frozen.add(flac);
  t.equal(await choose(), mp3);
});

t.test('an encoding on a computer whose heartbeat is overdue gets only a moment to answer', async (t) => {
  const { flac, mp3, frozen, overdue, choose } = house();
  overdue.add(flac);
  t.equal(await choose(), flac, 'a lost heartbeat does not cost the better format');
  frozen.add(flac);
  mock.timers.enable({ apis: ['setTimeout'] });
  t.teardown(() => mock.timers.reset());
  const choice = choose();
  await setImmediate();
  mock.timers.tick(200);
  t.equal(await Promise.race([choice, setImmediate('still waiting')]), mp3);
});

t.test('a stream continues with the encoding that it began with', async (t) => {
  const { flac, mp3, online, choose } = house();
  await choose({ client: 'early' });
  online.delete(flac);
  await choose({ client: 'late' });
  await choose({ client: 'url', isOneStream: true });
  t.equal(await choose({ client: 'early', from: 9 }), flac, 'even if that is offline');
  t.equal(await choose({ client: 'unknown', from: 9 }), flac, "an unknown one only with the id's own");
  online.add(flac);
  t.equal(await choose({ client: 'late', from: 9 }), mp3, 'even if a better one is back');
  t.equal(await choose({ client: 'late', from: Infinity }), mp3);
  t.equal(await choose({ client: 'url', isOneStream: true, from: 0 }), mp3, 'a playback URL also at byte 0');
});

t.test('an ETag overrides what is remembered', async (t) => {
  const { mp3, choose } = house();
  const { file, payload, song } = mp3.shown.description;
  for (const etag of [file, payload, `${song}.opus-128`]) {
    await choose({ client: 'a' });
    t.equal(await choose({ client: 'a', from: 9, etag }), mp3);
  }
});

t.test('a stream whose encoding was deleted cannot be continued', async (t) => {
  const { flac, mp3, listed, online, choose } = house();
  online.delete(flac);
  await choose({ client: 'a' });
  listed.delete(mp3);
  await t.rejects(choose({ client: 'a', from: 9 }), { code: 'FILE_CHANGED' });
  listed.add(mp3).delete(flac);
  await t.rejects(choose({ client: 'unknown', from: 9 }), { code: 'FILE_CHANGED' }, 'not even with its replacement');
});

t.test('a stream that fails says whether starting again would help', async (t) => {
  const { flac, mp3, online, choose, read } = house();
  async function* failing(): AsyncGenerator<Uint8Array> {
    yield Buffer.of(1);
    throw new PeerError('SONG_UNAVAILABLE', 'offline');
  }
  await t.rejects(read(failing), { code: 'FILE_CHANGED' });
  t.equal(await choose(), mp3, 'and the new stream avoids what failed');
  online.delete(mp3);
  await t.rejects(read(failing), { code: 'SONG_UNAVAILABLE' });
  t.equal(await choose(), flac, 'unless nothing else is left');
});

t.test('a stream does not wait for an offline encoding while another is online', async (t) => {
  const { flac, online, read } = house();
  online.delete(flac);
  const waiting: AudioSource['read'] = async function* (_start, _end, signal) {
    yield await silence(signal);
  };
  await t.rejects(read(waiting), { code: 'FILE_CHANGED' });
});
