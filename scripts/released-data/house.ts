// Starts the computers of a release, and knows their folders and songs. The API's answers have no types here, because
// they differ between releases.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { opus } from '../../test/fixtures/audio.ts';
import { Browser } from '../../test/fixtures/clients/browser.ts';
import { Listener } from '../../test/fixtures/clients/listener.ts';
import { type Release, RELEASES, releasedProgram, type Started, startProgram } from '../../test/fixtures/released.ts';

/** A private tmpfs is mounted here. */
export const DISK = '/mnt';
export const HOME = join(DISK, 'released-data');

export const SONGS = { attic: ['Lantern Street', 'Blue Hour', 'Low Tide', 'Night Bus'], hall: ['Paper Boats'] };
export const SONG_COUNT = SONGS.attic.length + SONGS.hall.length;
export const PASSWORD = 'seven red boats';

export const musicOf = (name: string): string => join(HOME, 'music', name);
export const dataOf = (name: string): string => join(HOME, name);

export interface Computer extends Started {
  readonly data: string;
  readonly api: Listener;
}

export class House {
  /** The ids of SONGS by their titles, once the open network has listed them. */
  readonly ids = new Map<string, string>();
  readonly #release: Release;
  readonly #program: string;

  constructor(release: Release) {
    this.#release = release;
    this.#program = releasedProgram(release);
  }

  isAtLeast(release: Release): boolean {
    return RELEASES.indexOf(this.#release) >= RELEASES.indexOf(release);
  }

  song(title: string): string {
    const id = this.ids.get(title);
    if (id === undefined) throw new Error(`the house has no song called ${title}`);
    return id;
  }

  songs(...titles: readonly string[]): string[] {
    return titles.map((title) => this.song(title));
  }

  async start(name: string, data = dataOf(name)): Promise<Computer> {
    const music = musicOf(name);
    const args = [music, '--data', data, '--name', name, '--network', 'house', '--cache', '1MB'];
    // Whatever is left running ends with the PID namespace.
    const started = await startProgram({ teardown: () => undefined }, this.#program, args);
    return { ...started, data, api: new Listener(started.http, { music, data }) };
  }

  /** Runs a command on the attic. */
  run(...args: readonly string[]): void {
    execFileSync(process.execPath, [this.#program, ...args, '--data', dataOf('attic')]);
  }

  /** Makes the stopped attic forget the other computers' ports, to which tests must not connect. */
  async clearAddresses(): Promise<void> {
    const module = pathToFileURL(join(this.#program, '../../storage/database.js'));
    const { openDatabase, section } = await import(module.href);
    const database = await openDatabase(dataOf('attic'));
    for (const name of ['addresses', 'pages']) await section(database, name).clear();
    await database.close();
  }
}

export function writeSong(path: string, song: Parameters<typeof opus>[0]): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, opus(song));
}

export function writeJson(name: string, value: object): void {
  writeFileSync(join(HOME, name), `${JSON.stringify(value, null, 2)}\n`);
}

export async function saveBackup({ http, data }: Computer, name: string): Promise<void> {
  const authorization = `Bearer ${readFileSync(join(data, 'token'), 'utf8').trim()}`;
  const backup = await fetch(`${http}/api/backup`, { headers: { authorization } });
  if (!backup.ok) throw new Error(`backup: ${await backup.text()}`);
  writeFileSync(join(HOME, name), await backup.bytes());
}

/** Logs Nora in, who owns the house. @returns a function that posts in her name */
export async function logInNora({ http }: Computer): Promise<Listener['post']> {
  const browser = new Browser(http);
  await browser.logIn('Nora', PASSWORD);

  return async (path, body) => {
    const { status, json } = await browser.ask(`/api/${path}`, body);
    if (status !== 200) throw new Error(`${path}: ${JSON.stringify(json)}`);
    return json;
  };
}
