// Controls a peer from another host with its token, because starting a command in the guest takes many seconds.
import assert from 'node:assert/strict';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { Client } from '../../../../bin/client.ts';
import { RUNNING_FILE } from '../../../../peer/core/running.ts';
import type { Host } from '../../../lab/lab.ts';
import type { Result } from '../../../lab/machine.ts';
import { ROOT } from '../../parts/downloads.ts';
import { type Song, writeSongs } from './songs.ts';
import { eventually, HANG_MS } from './wait.ts';

const PROGRAM = join(ROOT, 'build/program/spotify-peer.js');

export class RemotePeer {
  readonly client: Client;
  readonly #host: Host;
  readonly #data: string;

  private constructor(client: Client, host: Host, data: string) {
    this.client = client;
    this.#host = host;
    this.#data = data;
  }

  /** @param host where the commands run */
  static async connect(host: Host, peer: { readonly address: string; readonly token: string }): Promise<RemotePeer> {
    const data = mkdtempSync(join(host.directory, 'remote-'));
    writeFileSync(join(data, 'token'), peer.token);
    writeFileSync(join(data, RUNNING_FILE), JSON.stringify({ pid: process.pid, http: `http://${peer.address}:7700` }));
    const client = await eventually('the peer answers', () => Client.local(data).catch(() => undefined), Boolean);
    return new RemotePeer(client as Client, host, data);
  }

  tryCommand(...args: string[]): Promise<Result> {
    return this.#host.exec(process.execPath, [PROGRAM, ...args, '--data', this.#data], { timeoutMs: HANG_MS });
  }

  async command(...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await this.tryCommand(...args);
    assert.equal(code, 0, `${args.join(' ')}\n${stdout}${stderr}`);
    return stdout;
  }

  upload(songs: readonly Song[]): Promise<string> {
    const folder = mkdtempSync(join(this.#host.directory, 'upload-'));
    writeSongs(folder, songs);
    return this.command('upload', folder);
  }

  /** The library's song IDs, by title. */
  async library(): Promise<Map<string, string>> {
    return new Map((await this.client.search('', 1_000)).songs.map(({ title, id }) => [title, id]));
  }

  /** Waits until the songs are in the library. @returns their IDs */
  async find(songs: readonly Song[]): Promise<string[]> {
    const read = async () => {
      const library = await this.library();
      return songs.map(({ title }) => library.get(title) ?? '');
    };
    return eventually(`the library has ${songs[0]?.title} and the rest`, read, (ids) => ids.every(Boolean));
  }

  async assertPlays(songs: readonly Song[]): Promise<void> {
    const ids = await this.find(songs);
    for (const [i, { title, bytes }] of songs.entries()) {
      const request = { params: { id: ids[i] as string }, query: { original: true } };
      const audio = await this.client.download('GET /api/songs/:id/audio', request);
      assert(bytes.equals(await buffer(audio)), `${title} has the wrong bytes`);
    }
  }

  /** The songs are in the library, and none is in the trash. */
  async assertKept(songs: readonly Song[]): Promise<void> {
    const trash = (await this.client.api('GET /api/trash')).songs.map(({ title }) => title);
    const library = await this.library();
    const lost = songs.map(({ title }) => title).filter((title) => trash.includes(title) || !library.has(title));
    assert.deepEqual(lost, []);
  }

  async rescan(): Promise<void> {
    await this.client.api('POST /api/folders/rescan');
    await eventually('the scan has ended', this.client.status, ({ catalog }) => !catalog.scanning);
  }

  async waitUntilProtected(count: number): Promise<void> {
    const read = () => this.client.api('GET /api/safe');
    await eventually(`${count} songs are protected`, read, (safe) => safe.protected === count);
  }

  async waitForMissingFolders(count: number): Promise<void> {
    await eventually(
      `${count} folders are missing`,
      () => this.client.api('GET /api/folders'),
      (folders) => folders.filter(({ problem }) => problem !== null).length === count,
    );
  }
}
