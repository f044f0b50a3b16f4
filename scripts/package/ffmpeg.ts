// Adds a small audio-only ffmpeg to the Windows downloads, and puts its sources beside them, as the LGPL requires.
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { FFMPEG_PARTS } from './ffmpeg-parts.ts';
import { download, FILES, requireTool, run, Unavailable } from './tools.ts';

const KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg';
const SCRIPT = 'build-ffmpeg.sh';
const LICENCES = ['ffmpeg/LICENSE.md', 'ffmpeg/COPYING.LGPLv2.1', 'lame/COPYING', 'opus/COPYING'];
/** The build takes minutes, so it is kept for as long as its sources and options stay the same. */
const CACHE = resolve('node_modules/.cache/ffmpeg');

/**
 * Uses this computer's Debian mirrors, without changing its apt configuration.
 * @returns a folder with everything that the build needs
 */
function fetchSources(scratch: string): string {
  const format = `deb-src [signed-by=${KEYRING}] $(REPO_URI) $(RELEASE) main`;
  const mirrors = run('apt-get', ['indextargets', '--format', format, 'Origin: Debian']);
  if (!mirrors) throw new Unavailable('ffmpeg is built on Debian, after `apt-get update`. --fast leaves it out.');
  const state = join(scratch, 'apt');
  const sources = join(scratch, 'ffmpeg-sources');
  for (const folder of [join(state, 'lists/partial'), sources]) mkdirSync(folder, { recursive: true });
  writeFileSync(join(state, 'sources.list'), [...new Set(mirrors.split('\n'))].join('\n'));
  const options = [
    `-oDir::Etc::SourceList=${state}/sources.list`,
    '-oDir::Etc::SourceParts=-',
    `-oDir::State::Lists=${state}/lists`,
    `-oDir::Cache=${state}`,
  ];
  for (const command of [['update'], ['source', '--download-only', '--only-source', 'ffmpeg', 'lame', 'opus']])
    download('apt-get', [...options, ...command], { cwd: sources, advice: "Couldn't get ffmpeg's sources." });
  cpSync(join(FILES, SCRIPT), join(sources, SCRIPT));
  const parts = Object.entries(FFMPEG_PARTS).map(([kind, names]) => `--enable-${kind}=${names.join()}\n`);
  writeFileSync(join(sources, 'parts.txt'), parts.join(''));
  return sources;
}

/** @returns a folder with the files to add to a download */
function build(sources: string): string {
  const hash = createHash('sha256');
  for (const name of readdirSync(sources).sort()) hash.update(readFileSync(join(sources, name)));
  const result = join(CACHE, hash.digest('hex'));
  if (existsSync(result)) return result;
  const cwd = `${sources}-build`;
  const unfinished = `${result}.new`;
  cpSync(sources, cwd, { recursive: true });
  run('sh', [SCRIPT], { cwd, stdio: ['ignore', 'ignore', 'pipe'], maxBuffer: Infinity });
  cpSync(join(cwd, 'ffmpeg/ffmpeg.exe'), join(unfinished, 'tools/ffmpeg.exe'));
  for (const path of LICENCES) cpSync(join(cwd, path), join(unfinished, 'licenses/tools', path));
  renameSync(unfinished, result);
  return result;
}

/** @returns the path of the archive of sources */
export function addFfmpeg(folder: string, { scratch, out }: { scratch: string; out: string }): string {
  for (const tool of ['apt-get', 'dpkg-source', 'gcc', 'make', 'pkg-config', 'x86_64-w64-mingw32-gcc'])
    requireTool(tool);
  const sources = fetchSources(scratch);
  const built = build(sources);
  cpSync(built, folder, { recursive: true });
  cpSync(join(built, 'licenses/tools'), join(sources, 'licenses'), { recursive: true });
  const name = `${basename(folder)}-ffmpeg-sources.tar.gz`;
  const note = `tools/ffmpeg.exe is FFmpeg with LAME and Opus, under the LGPL 2.1 or later.\nIts sources are in ${name}, beside this download.\n`;
  writeFileSync(join(folder, 'licenses/tools/README.txt'), note);
  run('tar', ['-czf', join(out, name), '--owner=0', '--group=0', basename(sources)], { cwd: scratch });
  return join(out, name);
}
