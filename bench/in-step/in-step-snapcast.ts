// Snapcast in the rooms of bench/in-step/in-step.ts: its server in the first one, and a client in each.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Lab } from '../../test/lab/lab.ts';
import { hurry, RATE, type Recording, type SoundCard } from '../../test/lab/sound-card.ts';

const START_MS = 5_000;

/** Plays samples of 16 bits in all rooms. */
export async function recordSnapcast(lab: Lab, card: SoundCard, sound: Buffer, playMs: number): Promise<Recording> {
  const [file, settings] = [join(lab.directory, 'songs.pcm'), join(lab.directory, 'snapserver.conf')];
  writeFileSync(file, sound);
  writeFileSync(settings, '');
  const source = `file://${file}?name=songs&sampleformat=${RATE}:16:1&codec=pcm`;
  const only = ['--http.enabled', 'false', '--tcp.enabled', 'false', '--server.datadir', lab.directory];
  const server = lab
    .host(1)
    .spawn('snapserver', ['--config', settings, ...only, '--stream.source', source], { name: 'snapserver' });
  await server.line((line) => line.includes('Creating stream acceptor'), { what: 'snapserver', timeoutMs: START_MS });
  const clients = lab.hosts.map((host, i) => {
    const argv = ['--host', lab.host(1).address, '--hostID', host.name, '--player', 'pulse', '--logsink', 'stdout'];
    return host.spawn('snapclient', argv, { name: 'snapclient', env: card.speaker(i) });
  });
  await pause(START_MS);
  hurry();
  const stop = await card.record();
  await pause(playMs);
  const recording = stop();
  await Promise.all([server, ...clients].map((process) => process.kill('SIGKILL')));
  return recording;
}
