// Builds a Debian package that installs the folder in /opt, with a command, a menu entry and a systemd template unit.
import { mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { templateUnit } from '../../bin/service/systemd-unit.ts';
import { GLIBC_MIN } from './targets.ts';
import { FILES, manifest, run } from './tools.ts';

const MAINTAINER_SCRIPTS = ['postinst', 'prerm', 'postrm'];

const control = (arch: string, installedKiB: number): string => `Package: spotify-peer
Version: ${manifest.version}
Architecture: ${arch}
Maintainer: ${manifest.author}
Installed-Size: ${installedKiB}
Depends: libc6 (>= ${GLIBC_MIN}), libstdc++6, libatomic1
Recommends: ffmpeg, libnotify-bin, xdg-utils
Suggests: mpv
Section: sound
Priority: optional
Description: peer-to-peer music library for a home network
 Combines the music on every computer in the house into one library, without a
 server, and plays it in a browser or a Subsonic app.
`;

/**
 * @param folder is moved into the package
 * @returns the path of the package
 */
export function buildDeb(
  arch: string,
  folder: string,
  { scratch, out, isFast }: { scratch: string; out: string; isFast: boolean },
): string {
  const root = join(scratch, 'deb');
  const place = (path: string) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    return join(root, path);
  };
  const debianFile = (name: string) => readFileSync(join(FILES, 'debian', name));

  renameSync(folder, place('opt/spotify-peer'));
  symlinkSync('/opt/spotify-peer/spotify-peer', place('usr/bin/spotify-peer'));
  writeFileSync(place('usr/lib/systemd/system/spotify-peer@.service'), templateUnit());
  writeFileSync(place('usr/lib/systemd/system/spotify-peer@.service.d/not-root.conf'), debianFile('not-root.conf'));
  writeFileSync(place('usr/share/applications/spotify-peer.desktop'), debianFile('spotify-peer.desktop'));
  writeFileSync(place('usr/share/icons/hicolor/scalable/apps/spotify-peer.svg'), readFileSync('web/public/icon.svg'));
  writeFileSync(
    place('usr/share/doc/spotify-peer/copyright'),
    `${readFileSync('LICENSE', 'utf8')}\nThe licences of the included software are in /opt/spotify-peer/licenses.\n`,
  );
  run('chmod', ['-R', 'u+rw,go=u-w,a-s', root]);

  const installedKiB = Number.parseInt(run('du', ['-sk', '--apparent-size', root]), 10);
  writeFileSync(place('DEBIAN/control'), control(arch, installedKiB));
  for (const name of MAINTAINER_SCRIPTS) writeFileSync(place(`DEBIAN/${name}`), debianFile(name), { mode: 0o755 });

  const file = join(out, `spotify-peer_${manifest.version}_${arch}.deb`);
  run('dpkg-deb', ['--root-owner-group', ...(isFast ? ['-Zgzip', '-z1'] : ['-Zxz']), '--build', root, file]);
  return file;
}
