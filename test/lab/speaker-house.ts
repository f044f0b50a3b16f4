// A private network of three computers with real renderers on its LAN. Every computer has the same coded album.
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DeviceJson, QueueJson, QueueUpdate } from '../../lib/api/playback.ts';
import type { Api } from './api.ts';
import { type CodedSong, writeCodedAlbum } from './coded-album.ts';
import { type Host, Lab } from './lab.ts';
import { musicFolder } from './music.ts';
import { agree, meet } from './network.ts';
import { apiOf, type Peer, type StartOptions, startPeer } from './peers.ts';
import { LabRenderer, type RendererKind } from './renderers.ts';
import { until } from './until.ts';

export const ALBUM = 'Coded';
export const PASSWORD = 'a long walk by the harbour';
const COMPUTERS = 3;
const PEOPLE = ['Anna', 'Ben'];
const ROOMS = ['Kitchen', 'Study'];

interface HouseOptions {
  readonly name: string;
  readonly kinds: readonly RendererKind[];
  readonly songs: readonly CodedSong[];
  /** A released program to run instead of this checkout's. */
  readonly program?: string;
}

export class SpeakerHouse {
  readonly lab: Lab;
  /** The first computer is the one that requests go to. */
  peers: Peer[] = [];
  speakers: Speaker[] = [];
  /** In the order of the album. */
  songIds: string[] = [];

  private constructor(lab: Lab) {
    this.lab = lab;
  }

  static async open({ name, kinds, songs, ...start }: HouseOptions): Promise<SpeakerHouse> {
    const house = new SpeakerHouse(await Lab.create({ name, hosts: COMPUTERS + kinds.length + 1 }));
    const computers = house.lab.hosts.slice(0, COMPUTERS);
    const [first, ...others] = computers.map((host) => musicFolder(host)) as [string, ...string[]];
    writeCodedAlbum(first, ALBUM, songs);
    for (const folder of others) cpSync(first, folder, { recursive: true });
    house.speakers = await Promise.all(
      kinds.map(async (kind, i) => {
        const renderer = await LabRenderer.start(kind, house.lab.host(COMPUTERS + 1 + i), ROOMS[i] as string);
        return new Speaker(house, renderer, PEOPLE[i] as string);
      }),
    );
    try {
      house.peers = await Promise.all(computers.map((host) => startComputer(host, start)));
      await meet(house.peers);
      const found = (await agree(house.peers, songs.length)).songs;
      house.songIds = songs.map(
        ({ number }) => found.find(({ title }) => title.startsWith(`Song ${number} `))?.id ?? '',
      );
      for (const { person } of house.speakers) {
        const api = await house.api();
        await api.post('/api/users/add', { name: person, rank: 'member', password: PASSWORD });
        await api.post('/api/autoplay', { profile: person, isOn: false });
      }
      for (const speaker of house.speakers) await speaker.find();
    } catch (error) {
      await house.close();
      throw error;
    }
    return house;
  }

  /** A host without a peer, for a browser or another app. */
  get spareHost(): Host {
    return this.lab.hosts.at(-1) as Host;
  }

  api(): Promise<Api> {
    return apiOf(this.peers[0] as Peer);
  }

  /** Sends requests to other computers from now on. */
  avoid(peer: Peer): void {
    this.peers = [...this.peers.filter((other) => other !== peer), peer];
  }

  async restart(peer: Peer): Promise<void> {
    this.peers[this.peers.indexOf(peer)] = await startComputer(peer.host);
  }

  async close(): Promise<void> {
    await this.lab.close();
    for (const { renderer } of this.speakers) renderer.close();
  }
}

export function startComputer(host: Host, { args = [], ...options }: Partial<StartOptions> = {}): Promise<Peer> {
  const key = join(host.directory, 'key');
  writeFileSync(key, 'four candles and a fork handle\n', { mode: 0o600 });
  return startPeer(host, { folders: [musicFolder(host)], args: ['--network-key', key, ...args], ...options });
}

/** A renderer as the computers see it, and the person who listens to it. */
export class Speaker {
  readonly renderer: LabRenderer;
  readonly person: string;
  id = '';
  readonly #house: SpeakerHouse;

  constructor(house: SpeakerHouse, renderer: LabRenderer, person: string) {
    this.#house = house;
    this.renderer = renderer;
    this.person = person;
  }

  get nowMs(): number {
    return this.renderer.transcript.nowMs;
  }

  async find(): Promise<void> {
    const { value } = await until(`${this.renderer.name} is listed`, () => this.device(), Boolean);
    this.id = (value as DeviceJson).id;
  }

  async device(): Promise<DeviceJson | undefined> {
    const devices = await (await this.#house.api()).get<DeviceJson[]>('/api/devices');
    return devices.find(({ name }) => name === this.renderer.name);
  }

  async queue(): Promise<QueueJson | undefined> {
    const queues = await (await this.#house.api()).get<QueueJson[]>('/api/queues');
    return queues.find(({ person }) => person === this.person);
  }

  async queueBecomes(claim: string, holds: (queue: QueueJson) => boolean): Promise<QueueJson> {
    const read = (): Promise<QueueJson | undefined> => this.queue();
    return (await until(claim, read, (queue) => queue !== undefined && holds(queue))).value as QueueJson;
  }

  /** Changes the person's queue. @returns the time in the recording just before the request */
  async update(change: Partial<Record<keyof QueueUpdate, unknown>>): Promise<number> {
    const { id = this.id } = (await this.queue()) ?? {};
    const { nowMs } = this;
    await (await this.#house.api()).post(`/api/queues/${this.person}/${id}`, change);
    return nowMs;
  }

  /** Starts the album at one of its songs and waits to hear it. @returns the time of the request */
  async play(song: number, more: Parameters<Speaker['update']>[0] = {}): Promise<number> {
    const songs = this.#house.songIds;
    const start = { songs, index: song - 1, positionMs: 0, playing: true, devices: [this.id] };
    const atMs = await this.update({ ...start, ...more });
    await this.renderer.hear(`song ${song} plays`, atMs, (passage) => passage.song === song);
    return atMs;
  }

  /** The computer that serves the renderer's current song, according to the renderer. */
  async driver(): Promise<Peer | undefined> {
    const { url } = await this.renderer.media();
    return this.#house.peers.find(({ host }) => url.startsWith(`http://${host.address}:`));
  }
}
