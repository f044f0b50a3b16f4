// Runs Debian's Supysonic on the loopback interface, with SQLite and Waitress.
import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import type { Server } from './sessions.ts';

const PYTHON = '/usr/bin/python3';
const LOGIN = { u: 'anna', p: 'bench', v: '1.10.2', c: 'bench', f: 'json' };

/** supysonic-server needs a fixed port. */
const SERVE = `
from supysonic.web import create_application
from waitress import create_server
server = create_server(create_application(), host='127.0.0.1', port=0)
print(server.effective_port, flush=True)
server.run()`;

/** Such as '0.7.2'; undefined if Supysonic or Waitress is not installed. */
export function supysonicVersion(): string | undefined {
  const script = 'import supysonic, waitress; print(supysonic.VERSION)';
  const { status, stdout } = spawnSync(PYTHON, ['-c', script], { encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}

/** Scans the music, and then serves it for one piece of work. @param folder holds Supysonic's own files */
export async function withSupysonic<T>(
  { folder, music }: { readonly folder: string; readonly music: string },
  work: (server: Server) => Promise<T>,
): Promise<T> {
  const settings = [
    `[base]\ndatabase_uri = sqlite:///${folder}/database`,
    `[webapp]\ncache_dir = ${folder}/cache`,
    `[daemon]\nsocket = ${folder}/socket\n`,
  ];
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'supysonic.conf'), settings.join('\n'));

  const options = { cwd: folder, env: { ...process.env, HOME: folder, TMPDIR: folder } };
  for (const args of [
    ['user', 'add', LOGIN.u, '--password', LOGIN.p],
    ['folder', 'add', 'Music', music],
    ['folder', 'scan', '--foreground', 'Music'],
  ])
    await promisify(execFile)('supysonic-cli', args, options);

  const child = spawn(PYTHON, ['-c', SERVE], { ...options, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(child, 'exit');
  try {
    const { value: port, done } = await createInterface(child.stdout)[Symbol.asyncIterator]().next();
    if (done) throw new Error("Supysonic didn't start");

    const urlOf: Server['urlOf'] = (name, parameters) => {
      const query = Object.entries({ ...LOGIN, ...parameters }).map(([key, value]) => [key, String(value)]);
      return `http://127.0.0.1:${port}/rest/${name}.view?${new URLSearchParams(query as [string, string][])}`;
    };
    return await work({ child, urlOf });
  } finally {
    child.kill();
    await exited;
  }
}
