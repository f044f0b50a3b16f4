// Programs and figures that differ from one system to the next.
import { chmodSync, existsSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { runProgram } from '../../../discovery/routers.ts';
import { findProgram } from '../../../lib/programs.ts';
import { IdleDetector } from '../../../peer/recommendations/idle.ts';
import { isSystemMuted, unmuteSystem } from '../../../peer/speakers/mpv/system-mute.ts';
import { NO_DECODER } from '../../../storage/sound/decode-by-ffmpeg.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { computer } from '../../fixtures/computer.ts';
import { writeSong } from '../../fixtures/faults/damage.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settled } from '../../fixtures/settled.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';

const { PATH } = process.env;
const skip = process.platform === 'win32' ? 'needs a shell' : !(await findProgram('ffmpeg')) && 'needs ffmpeg';
t.afterEach(() => void (process.env.PATH = PATH));

function installOnly(t: Test, name: string, script: string): string {
  const path = join((process.env.PATH = t.testdir({ [name]: `#!/bin/sh\n${script}` })), name);
  chmodSync(path, 0o755);
  return path;
}

t.test('songs are measured once ffmpeg is installed, without a restart', { skip }, async (t) => {
  const broken = installOnly(t, 'ffmpeg', ': >"$0.asked"; exit 127');
  const folders = await home(t);
  const clock = new SkippingClock();
  await writeSong(folders, 'Rain');
  const loudness = { delayMs: 0, lookMs: 20, load: () => 0, isOnBattery: async () => false };
  const laptop = await computer(t, 'laptop', folders, { clock, loudness });
  await eventually(async () => existsSync(`${broken}.asked`), true);
  await settled(laptop);
  process.env.PATH = PATH;
  await clock.skip(180_000);
  await t.resolves(eventually(async () => Boolean((await songsOf(laptop.peer))[0]?.trackLoudness), true));
});

t.test('without pactl, wpctl unmutes the default output and no other', { skip }, async (t) => {
  installOnly(
    t,
    'wpctl',
    `case "$*" in
      'set-mute @DEFAULT_AUDIO_SINK@ 0') : >"$0.on" ;;
      'get-volume @DEFAULT_AUDIO_SINK@') [ -e "$0.on" ] && echo 'Volume: 0.40' || echo 'Volume: 0.40 [MUTED]' ;;
    esac`,
  );
  const output = { driver: 'pipewire', device: 'auto' };
  await unmuteSystem({ ...output, device: 'pipewire/kitchen' });
  t.ok(await isSystemMuted(output));
  await unmuteSystem(output);
  t.notOk(await isSystemMuted(output));
});

t.test('a missing decoder is recognised in old and new versions of ffmpeg', async (t) => {
  t.match('Decoder (codec wmav2) not found for input stream #0:0', NO_DECODER);
  t.match('Decoding requested, but no decoder found for: wmav2', NO_DECODER);
});

t.test("analysis doesn't pause for load on a Mac, which counts ours as that of other programs", async (t) => {
  const { cpus, platform } = os;
  let user = 0;
  for (const [system, expected] of [
    ['linux', 'busy'],
    ['darwin', null],
  ] as const) {
    Object.assign(os, {
      platform: () => system,
      cpus: () => [{ times: { user: ++user, sys: 0, irq: 0, idle: 0, nice: 0 } }],
    });
    syncBuiltinESMExports();
    const look = async () => {
      const once = new AbortController();
      const idle = new IdleDetector({ isPlaying: () => false, isOnBattery: async () => (once.abort(), false) });
      await idle.here(once.signal);
      return idle.resting;
    };
    await look();
    t.equal(await look(), expected, system);
  }
  Object.assign(os, { cpus, platform });
  syncBuiltinESMExports();
});

t.test("a network tool that the system refuses to run doesn't fail the start", async (t) => {
  t.equal(await runProgram(join(process.execPath, 'route'), []), '');
});
