// Commands give useful advice for the mistakes and missing pieces that new users run into.
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import t from 'tap';
import { Client } from '../../../bin/client.ts';
import { choosePlayer } from '../../../bin/player/player.ts';
import { waitForSound } from '../../../bin/player/wait-for-sound.ts';
import { version } from '../../../bin/program.ts';
import { findOnlineDevice } from '../../../bin/resolve/device.ts';
import { findProgram } from '../../../lib/programs.ts';
import { commandHouse, KITCHEN } from '../../fixtures/houses/command-house.ts';
import { PROGRAM, quickly } from '../../fixtures/command.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { PATIENCE_MS } from '../../lab/patience.ts';

t.test('a misspelt or incomplete command gets one line of advice', async (t) => {
  const cases = {
    'help paly': /^spotify-peer: unknown command 'paly'; did you mean play\?\n$/,
    'playlist help sing': /^spotify-peer: unknown command 'sing' for 'playlist'.*\n$/,
    like: /: name a song;/,
    'playlist show': /: missing argument: Playlist name or ID;/,
  };
  for (const [line, stderr] of Object.entries(cases)) t.match(await quickly(...line.split(' ')), { code: 2, stderr });
  t.match(await quickly('help', 'play'), { code: 0, stdout: /^Usage: .* play / });
  t.match(await quickly('version'), { code: 0, stdout: `${version}\n` });
});

t.test('a computer without music or a speaker says what is missing', async (t) => {
  const folders = await home(t);
  await settled(await settledPeer(t, folders));
  const run = (line: string) => quickly(...line.split(' '), '--data', folders.data);
  const isEmpty = /library is empty.* folders add/;
  t.match(await run('search'), { code: 0, stdout: isEmpty });
  t.equal((await run('search --json')).stdout, '[]\n');
  for (const line of ['play rain', 'play --album rain', 'albums'])
    t.match(await run(line), { code: 4, stderr: isEmpty });
  const { peer } = JSON.parse((await run('status --json')).stdout);
  t.match(await run(`pause --on ${peer.name}`), { code: 4, stderr: /isn't a speaker.*--speaker/ });
  t.match(await run('pause'), { code: 4, stderr: /the player's keys/ });
  t.match((await run('house')).stdout, /^The house '.+' is open/);
});

t.test('only a speaker can confirm that it is playing', async (t) => {
  const { peer, data, run } = await commandHouse(t);
  const { devices } = peer.core.house;
  const state = { isPlaying: false, isMuted: false };
  devices.setSoundSource(KITCHEN, {
    isPlaying: async () => state.isPlaying,
    isMuted: async () => state.isMuted,
    unmute: async () => void t.fail('asking must not unmute'),
  });
  devices.setLacksOutput(KITCHEN, true);
  t.match(await run('play', 'beta', '--on', 'kitchen'), /^Sent to Kitchen: /, 'an earlier problem is no failure');
  const client = await Client.local(data);
  const device = await findOnlineDevice(client, 'kitchen');
  state.isPlaying = true;
  t.equal(await waitForSound(client, device, AbortSignal.timeout(PATIENCE_MS)), 'audible');
  state.isMuted = true;
  t.equal(await waitForSound(client, device, AbortSignal.timeout(PATIENCE_MS)), 'muted');
});

for (const player of ['mpv', 'ffplay']) {
  const skip = (await findProgram(player)) === undefined && `${player} is not installed`;
  t.test(`without an audio output for ${player}, a radio says so once and stops`, { skip }, async (t) => {
    const { data } = await commandHouse(t);
    await writeFile(join(data, 'mpv.conf'), `ao=pcm\nao-pcm-file=${join(data, 'missing', 'sound.wav')}\n`);
    const env = { ...process.env, MPV_HOME: data, SDL_AUDIODRIVER: 'missing' };
    const args = [PROGRAM, 'radio', 'beta', '--player', player, '--data', data];
    const { code, stdout, stderr } = await promisify(execFile)(process.execPath, args, { env }).catch((error) => error);
    t.equal(code, 1);
    t.equal(stdout.match(/^Playing /gm).length, 1);
    t.same(stderr.match(/spotify-peer: [^;]*/g), ['spotify-peer: no audio output was found']);

    t.intercept(process, 'env', { value: env });
    t.intercept(process.stderr, 'isTTY', { value: true });
    await t.rejects(choosePlayer({ asked: player, codec: 'flac' }), /no audio output/, 'a terminal is checked first');
  });
}
