// Runs mStream with its Subsonic API on, and with its downloads, internet features and audio analysis off.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { appWith, PERSON } from '../scale/requests.ts';
import { MSTREAM_PROGRAM } from './install-mstream.ts';
import type { Server } from './sessions.ts';

/** The benchmark has a network namespace to itself, so any port is free. */
const PORT = 3_000;
const HTTP = `http://127.0.0.1:${PORT}`;
const PASSWORD = 'bench';

export interface Mstream extends Server, AsyncDisposable {
  /** Scans the music folder, and adds a person who may use it. */
  scan(music: string): Promise<void>;
}

/** @returns the path of the settings */
function writeSettings(folder: string): string {
  const path = join(folder, 'settings.json');
  const kinds = ['albumArt', 'db', 'logs', 'syncConfig', 'waveformCache'];
  const storage = Object.fromEntries(kinds.map((kind) => [`${kind}Directory`, join(folder, kind)]));
  for (const directory of Object.values(storage)) mkdirSync(directory, { recursive: true });

  const settings = {
    address: '127.0.0.1',
    port: PORT,
    storage,
    secret: PASSWORD,
    subsonicSecret: Buffer.alloc(128, PASSWORD).toString('base64'),
    subsonic: { mode: 'same-port' },
    // Thumbnails are off as well, because our scan makes none.
    scanOptions: {
      scanInterval: 0,
      generateWaveforms: false,
      analyzeBpm: false,
      autoAlbumArt: false,
      compressImage: false,
    },
    // No setting turns the download of ffmpeg off, but it doesn't begin if its folder can't be created.
    transcode: { ffmpegDirectory: join(path, 'ffmpeg') },
    lyrics: { lrclib: false },
    discogs: { enabled: false },
    federation: { enabled: false },
    dlna: { mode: 'disabled' },
  };
  writeFileSync(path, JSON.stringify(settings));
  return path;
}

/** Anybody may administer mStream until it has a user. */
async function add(kind: 'directory' | 'users', body: object): Promise<void> {
  const request = { method: 'PUT', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  const response = await fetch(`${HTTP}/api/v1/admin/${kind}`, request);
  assert(response.ok, await response.text());
}

/** @param folder holds mStream's own files */
export async function startMstream(folder: string): Promise<Mstream> {
  assert.deepEqual(Object.keys(networkInterfaces()), ['lo'], 'mStream may only run where it can reach nothing');

  const child = spawn(process.execPath, [MSTREAM_PROGRAM, '--json', writeSettings(folder)], {
    cwd: folder,
    env: { PATH: process.env['PATH'], HOME: folder, NODE_ENV: 'production' },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = once(child, 'exit');
  const lines = createInterface(child.stdout);
  const logged = (text: string): Promise<void> =>
    new Promise((resolve, reject) => {
      lines.on('line', (line) => line.includes(text) && resolve());
      void exited.then(() => reject(new Error(`mStream exited before it logged "${text}"`)));
    });
  await logged('Access mStream locally');

  const app = appWith(PASSWORD);
  return {
    child,
    urlOf: (name, parameters) => HTTP + app(name, parameters),
    async scan(music) {
      const scanned = logged('File scan completed with code 0');
      await add('directory', { directory: music, vpath: 'music' });
      await scanned;
      // A write during the scan would make it skip files.
      await add('users', { username: PERSON, password: PASSWORD, subsonicPassword: PASSWORD, vpaths: ['music'] });
    },
    async [Symbol.asyncDispose]() {
      child.kill();
      await exited;
    },
  };
}
