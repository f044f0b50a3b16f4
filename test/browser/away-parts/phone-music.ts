// A library in which each song is a different tone, so that a test can tell from the sound which one is playing.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Test } from 'tap';
import type { PeerOptions } from '../../../peer/core/options.ts';
import type { Peer } from '../../../peer/peer.ts';
import { id3v2, mp3 } from '../../fixtures/audio.ts';
import { TEST_INTERNET } from '../../fixtures/internet/station-server.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { COVER, knowsSongs, type MadeAlbum, SALT, WINDOW } from '../app-parts/house.ts';

export const LISTENER = 'Anna';
const LOWEST_HZ = 400;
const STEP_HZ = 150;

/** A page script that defines `tones()`: the strongest frequency of each output that is making a sound. */
export const EAR = `if (!window.tones) {
  const QUIET_DB = -70;
  const analysers = [], elements = new WeakSet();
  const { connect } = AudioNode.prototype, { play } = HTMLMediaElement.prototype;
  AudioNode.prototype.connect = function (to, ...more) {
    if (to !== this.context.destination) return connect.call(this, to, ...more);
    const analyser = new AnalyserNode(this.context, { fftSize: 8192, smoothingTimeConstant: 0 });
    analysers.push(analyser);
    return connect.call(connect.call(this, analyser), to);
  };
  HTMLMediaElement.prototype.play = function () {
    // The looping element only plays silence, to keep the lock screen's controls visible.
    if (!this.loop && !elements.has(this)) {
      elements.add(this);
      const context = new AudioContext();
      context.createMediaElementSource(this).connect(context.destination);
    }
    return play.call(this);
  };
  window.tones = () => analysers.filter(({ context }) => context.state === 'running').flatMap((analyser) => {
    const levels = new Float32Array(analyser.frequencyBinCount);
    analyser.getFloatFrequencyData(levels);
    const peak = Math.max(...levels);
    return peak > QUIET_DB ? [levels.indexOf(peak) * analyser.context.sampleRate / analyser.fftSize] : [];
  });
}`;

export interface ToneHouse {
  readonly peer: Peer;
  /** Restarts the computer. It gets another port, unless the options name one. */
  restart(changes?: Partial<PeerOptions>): Promise<void>;
  readonly music: string;
  songId(title: string): string;
  albumPath(name: string): string;
  /** Names the songs for the result of `tones()`. Silence is '', and songs that overlap are joined by ' + '. */
  titleOf(tones: readonly number[]): string;
  /** Calls `/api/PATH` as the listener, bypassing the phone's link. With a body, it is a POST. */
  api(path: string, body?: object): Promise<any>;
}

export async function toneHouse(
  t: Test,
  albums: readonly MadeAlbum[] = [WINDOW, SALT],
  options: Partial<PeerOptions> = {},
): Promise<ToneHouse> {
  const where = await home(t);
  const titles = albums.flatMap(({ songs }) => Object.keys(songs));
  for (const { name, artist, genre, songs, words } of albums) {
    const folder = join(where.music, name);
    await mkdir(folder);
    await writeFile(join(folder, 'cover.png'), COVER);
    if (words !== undefined) await writeFile(join(folder, '1.lrc'), words);
    for (const [index, [title, seconds]] of Object.entries(songs).entries()) {
      const tags = { title, artist, album: name, albumArtist: artist, track: index + 1, year: 1990 };
      const second = await mp3({ frequency: LOWEST_HZ + STEP_HZ * titles.indexOf(title) });
      const parts = [id3v2({ ...tags, ...(genre && { genre }) }), ...Array.from({ length: seconds }, () => second)];
      await writeFile(join(folder, `${index + 1}.mp3`), Buffer.concat(parts));
    }
  }
  const start = (changes?: Partial<PeerOptions>) =>
    settledPeer(t, where, { roles: ['users', 'recommendations'], internet: TEST_INTERNET, ...options, ...changes });
  let peer = await start();
  await knowsSongs(peer, titles.length);
  const songs = await songsOf(peer);
  const house: ToneHouse = {
    get peer() {
      return peer;
    },
    async restart(changes) {
      await peer.stop();
      peer = await start(changes);
    },
    music: where.music,
    songId: (title) => songs.find((song) => song.title === title)!.id,
    albumPath: (name) => `/albums/${songs.find((song) => song.album === name)!.albumId}`,
    titleOf: (tones) => tones.map((hz) => titles[Math.round((hz - LOWEST_HZ) / STEP_HZ)] ?? `${hz} Hz`).join(' + '),
    async api(path, body) {
      const url = new URL(`/api/${path}`, peer.httpUrl);
      if (!body) url.searchParams.set('profile', LISTENER);
      const headers = { 'content-type': 'application/json' };
      const post = body && { method: 'POST', headers, body: JSON.stringify({ profile: LISTENER, ...body }) };
      const response = await fetch(url, post);
      if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
      return response.json();
    },
  };
  // The tests compare whole queues and count plays, so no songs may be added to them.
  await house.api('autoplay', { isOn: false });
  return house;
}
