// Three computers whose music has no lyrics or covers, as the internet sees them.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import t from 'tap';
import { pngOf } from '../../../bin/demo/covers.ts';
import type { LyricsJson } from '../../../lib/api/artwork.ts';
import type { AlbumJson, AlbumsJson } from '../../../lib/api/library.ts';
import { flac } from '../../fixtures/audio.ts';
import { release } from '../../fixtures/lookup/releases.ts';
import type { LookupServices } from '../../fixtures/lookup/services.ts';
import { settled } from '../../fixtures/settled.ts';
import { Refusal, type Song } from '../api.ts';
import { Lab } from '../lab.ts';
import { lookupInternet, OUTSIDE } from '../lookup-internet.ts';
import { musicFolder } from '../music.ts';
import { destinationsIn } from '../pcap.ts';
import { apiOf, command, fetchOriginal, NO_COPIES, type Peer, programMissing, search, startPeer } from '../peers.ts';
import { until } from '../until.ts';

const NEVER_MS = 900_000;
/** Longer than a computer waits before it searches for covers. */
const QUIET_MS = 5_000;
const ALBUMS = ['Amber', 'Birch', 'Cedar', 'Dune', 'Ember', 'Fjord'];
const TRACKS = ['Morning', 'Noon', 'Evening', 'Night'];
const ARTIST = 'The Namespaces';
const SECONDS = 2;

const wordsOf = (title: string): string => `The words of ${title}`;

/** Gives every computer all the music, so that no album goes offline in the failover. */
function addMusic(lab: Lab, { releases, tracks }: LookupServices): void {
  for (const [number, album] of ALBUMS.entries()) {
    const cover = pngOf({ ground: `#${number}08040`, layers: [] });
    const titles = TRACKS.map((name) => `${album} ${name}`);
    releases.push(release({ title: album, artist: ARTIST, trackCount: titles.length, titles, cover }));
    for (const [index, title] of titles.entries()) {
      const plainLyrics = wordsOf(title);
      tracks.push({ trackName: title, artistName: ARTIST, albumName: album, duration: SECONDS, plainLyrics });
      const tags = { title, artist: ARTIST, album, track: index + 1 };
      const file = flac({ seconds: SECONDS, frequency: 200 + 10 * tracks.length, tags });
      for (const host of lab.hosts) writeFileSync(join(musicFolder(host), `${tracks.length}.flac`), file);
    }
  }
}

const albumsOn = async (peer: Peer): Promise<readonly AlbumJson[]> =>
  (await (await apiOf(peer)).get<AlbumsJson>('/api/albums')).albums;

/** @returns the first line, or the error's code */
async function lyricsOn(peer: Peer, song: Song): Promise<string | undefined> {
  try {
    return (await (await apiOf(peer)).get<LyricsJson>(`/api/songs/${song.id}/lyrics`)).lines[0]?.text;
  } catch (error) {
    if (error instanceof Refusal) return error.code;
    throw error;
  }
}

async function setLookup(peer: Peer, value: 'on' | 'off'): Promise<void> {
  const { code, stderr } = await command(peer, ['house', 'set', 'lookup', value]);
  assert.equal(code, 0, stderr);
}

/** Captures the whole LAN during `action`. @returns the destinations of packets that left it, including DNS queries */
async function sentOutside(lab: Lab, action: () => Promise<void>): Promise<string[]> {
  const file = join(lab.directory, 'lan.pcap');
  const endCapture = await lab.capture('switch', file);
  await action();
  // A last packet shows that the capture is complete.
  const marker = `${OUTSIDE}:9`;
  await lab.host(1).run('bash', ['-c', `echo > /dev/udp/${OUTSIDE}/9`]);
  await until('the marker is recorded', () => destinationsIn(file).includes(marker), Boolean);
  await endCapture();
  return destinationsIn(file).filter((to) => to !== marker && !/^(10\.99\.0|224|239|255)\./.test(to));
}

const options = { skip: skip || programMissing() || Lab.rawFrames() };
t.test('a house sends nothing while lookups are off, and keeps the limits while they are on', options, async (t) => {
  const lab = await Lab.create({ name: 'lookup', hosts: 3 });
  t.teardown(() => lab.close());
  const services = await lookupInternet(lab);
  t.teardown(services.close);
  const { lrclib, musicBrainz, coverArt, env } = services;
  addMusic(lab, services);

  let peers: Peer[] = [];
  let songs: Song[] = [];
  const nextSong = (): Song => songs.pop() as Song;
  const settle = async (): Promise<void> => settled(...(await Promise.all(peers.map(apiOf))));

  const browseWhileOff = async (): Promise<void> => {
    for (const peer of peers) {
      const song = nextSong();
      t.equal(await lyricsOn(peer, song), 'NOT_FOUND', `${peer.name} has no lyrics`);
      await t.rejects((await apiOf(peer)).post(`/api/songs/${song.id}/lyrics/lookup`, {}), { code: 'NOT_FOUND' });
      t.equal((await albumsOn(peer)).length, ALBUMS.length, 'lists the albums');
      t.ok((await fetchOriginal(peer, song.id)).complete, 'and plays');
    }
    await sleep(QUIET_MS);
    await settle();
  };

  /** Every computer asks for two new songs at the same moment, and tries again after a failure. */
  const readLyricsEverywhere = (): Promise<unknown> =>
    Promise.all(
      [...peers, ...peers].map(async (peer) => {
        const song = nextSong();
        const read = (): Promise<string | undefined> => lyricsOn(peer, song);
        await until(`${peer.name} has lyrics`, read, (line) => line === wordsOf(song.title));
      }),
    );

  const coversFound = async (peer: Peer, count: number): Promise<void> => {
    const read = async (): Promise<number> => (await albumsOn(peer)).filter(({ cover }) => cover).length;
    await until(`${peer.name} lists ${count} covers`, read, (found) => found >= count);
  };

  const showAllCovers = async (peer: Peer): Promise<void> => {
    await coversFound(peer, ALBUMS.length);
    const api = await apiOf(peer);
    const checks = (await albumsOn(peer)).map(async ({ name, cover }) => {
      const { bytes } = await api.bytes(`/api/covers/${cover}`);
      const expected = services.releases.find(({ title }) => title === name)?.cover;
      t.ok(expected?.equals(bytes), `${peer.name} shows the cover of ${name}`);
    });
    await Promise.all(checks);
  };

  const byDefault = await sentOutside(lab, async () => {
    peers = await Promise.all(
      lab.hosts.map((host) => startPeer(host, { folders: [musicFolder(host)], args: NO_COPIES, env })),
    );
    await settle();
    songs = await search(peers[0] as Peer);
    await browseWhileOff();
  });
  t.strictSame(byDefault, [], 'by default, there is no request and no DNS query');

  const whileOn = await sentOutside(lab, async () => {
    // The fourth request hangs, so the failover always comes in the middle of the work.
    musicBrainz.faults.push(undefined, undefined, undefined, { kind: 'slow', ms: NEVER_MS });
    await setLookup(peers[0] as Peer, 'on');
    await Promise.all([readLyricsEverywhere(), ...peers.map((peer) => coversFound(peer, 1))]);
    const { from } = await musicBrainz.received(4);
    const searchers = (): string[] => [...new Set(musicBrainz.requests.map((request) => request.from))];
    t.strictSame(searchers(), [from], 'one computer searches for covers');

    await peers.find(({ host }) => host.address === from)?.process.kill('SIGKILL');
    peers = peers.filter(({ host }) => host.address !== from);
    await Promise.all([readLyricsEverywhere(), ...peers.map(showAllCovers)]);
    t.equal(searchers().length, 2, 'one other computer continues');

    lrclib.faults.push({ kind: 'html', status: 429, retryAfter: 3 });
    await readLyricsEverywhere();

    lrclib.faults.push({ kind: 'slow', ms: NEVER_MS });
    const [listener, owner] = peers as [Peer, Peer];
    const song = nextSong();
    const arrival = lrclib.received(lrclib.requests.length + 1);
    const lyrics = lyricsOn(listener, song);
    const { ended } = await arrival;
    const played = fetchOriginal(listener, song.id).then(({ complete }) => complete);
    t.equal(await Promise.race([played, ended]), true, 'a song plays while the request for its lyrics hangs');
    await setLookup(owner, 'off');
    await Promise.all([lyrics, ended]);
    await settle();
  });
  const ports = ['53', ...[lrclib, musicBrainz, coverArt].map(({ url }) => new URL(url).port)];
  const expected = ports.map((port) => `${OUTSIDE}:${port}`);
  t.strictSame(whileOn.sort(), expected.sort(), 'while on, the same capture shows DNS and the three services only');

  for (const [name, { requests }] of Object.entries({ lrclib, musicBrainz, coverArt })) {
    const timeline = requests.map(({ at, from, status }) => `${Math.round(at)} ms ${from} ${status ?? 'unanswered'}`);
    t.comment(`${name}: ${timeline.join(', ')}`);
    t.equal(requests.filter(({ isTooSoon }) => isTooSoon).length, 0, `${name} got no request too soon`);
  }

  t.strictSame(await sentOutside(lab, browseWhileOff), [], 'once off again, nothing is sent');
});
