// Players and advice that depend on the system and on what is installed.
import { join } from 'node:path';
import t from 'tap';
import { QUIET } from '../../../bin/player/mpv.ts';
import { choosePlayer, playerArguments } from '../../../bin/player/player.ts';
import { installLine, type System } from '../../../lib/programs.ts';
import { firewallAdvice } from '../../../peer/doctor/firewall.ts';

/** A system with these files, and these programs in /usr/bin. */
const systemOf = (
  platform: NodeJS.Platform,
  programs: readonly string[] = [],
  files: Readonly<Record<string, string>> = {},
): System => ({
  platform,
  env: { PATH: '/opt/bin:/usr/bin' },
  read: async (path) => files[path],
  executable: async (path) => programs.some((name) => path === join('/usr/bin', name) || path === name),
});

t.test('a player is chosen in order, and mpg123 only for MP3', async (t) => {
  const name = async (programs: readonly string[], codec: string, asked?: string): Promise<string> =>
    (await choosePlayer({ codec, asked }, systemOf('linux', programs))).name;
  t.equal(await name(['mpg123', 'ffplay', 'mpv'], 'flac'), 'mpv');
  t.equal(await name(['mpg123', 'ffplay'], 'mp3'), 'ffplay');
  t.equal(await name(['mpg123'], 'mp3'), 'mpg123');
  t.equal(await name(['mpg123', 'mpv'], 'mp3', 'mpg123'), 'mpg123');
  await t.rejects(name(['mpg123'], 'flac'), { code: 'NO_PLAYER' });
  await t.rejects(name(['mpg123'], 'flac', 'mpg123'), { code: 'NO_PLAYER', message: /only plays MP3/ });
  await t.rejects(name(['mpv'], 'mp3', 'ffplay'), { code: 'NO_PLAYER', message: /ffplay is not installed/ });
  await t.rejects(name(['mpv'], 'mp3', 'vlc'), { code: 'BAD_USAGE' });
});

t.test('who has no player is told the line that installs one here', async (t) => {
  const release = (text: string): System => systemOf('linux', [], { '/etc/os-release': text });
  t.equal(await installLine(release('NAME="Debian GNU/Linux"\nID=debian\n')), 'sudo apt install mpv');
  t.equal(await installLine(release('ID=linuxmint\nID_LIKE="ubuntu debian"\n')), 'sudo apt install mpv');
  t.equal(await installLine(release('ID="rocky"\nID_LIKE="rhel centos fedora"\n')), 'sudo dnf install mpv');
  t.equal(await installLine(release('ID=manjaro\nID_LIKE=arch\n')), 'sudo pacman -S mpv');
  t.equal(await installLine(release('ID=nixos\n')), undefined);
  t.equal(await installLine(systemOf('darwin')), 'brew install mpv');
  t.match(await installLine(systemOf('win32')), /^winget install/);
  await t.rejects(choosePlayer({ codec: 'mp3' }, release('ID=fedora')), { message: /sudo dnf install mpv/ });
});

t.test('a title is never an option of the player', async (t) => {
  const url = 'http://127.0.0.1:1/play/x';
  t.same(playerArguments('mpv', { url, title: '--script=evil\n' }), [
    '--no-video',
    QUIET,
    '--force-media-title=--script=evil ',
    '--',
    url,
  ]);
  for (const name of ['ffplay', 'mpg123'] as const) t.equal(playerArguments(name, { url, title: 'x' }).at(-1), url);
});

t.test('the firewall line is that of the firewall which is there', async (t) => {
  const ports = { tcp: [17_784, 7_700], udp: [5_353, 17_783, 17_784] };
  const on = { '/etc/ufw/ufw.conf': '# x\nENABLED=yes\n' };
  t.same(await firewallAdvice(ports, systemOf('linux', ['firewall-cmd'], on)), {
    firewall: 'ufw',
    line: 'sudo ufw allow proto udp to any port 5353,17783,17784 && sudo ufw allow proto tcp to any port 17784,7700',
  });
  t.match(await firewallAdvice(ports, systemOf('linux', ['/usr/sbin/firewall-cmd'])), {
    firewall: 'firewalld',
    line: /--add-port=5353\/udp .*--add-port=7700\/tcp && sudo firewall-cmd --runtime-to-permanent$/,
  });
  t.equal(await firewallAdvice(ports, systemOf('linux', [], { '/etc/ufw/ufw.conf': 'ENABLED=no' })), undefined);
  t.match(await firewallAdvice(ports, systemOf('win32')), {
    firewall: 'windows',
    line: /-Protocol UDP -LocalPort 5353,17783,17784; New-NetFirewallRule .*-Protocol TCP -LocalPort 17784,7700 # in PowerShell/,
  });
  t.match(await firewallAdvice(ports, systemOf('win32')), {
    line: /^Get-NetFirewallApplicationFilter -Program '.+'Block' } \| Disable-NetFirewallRule; /,
  });
  t.match(await firewallAdvice(ports, systemOf('darwin')), { firewall: 'macos', line: /socketfilterfw --add '/ });
});
