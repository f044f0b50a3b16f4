// Builds downloads that include their own Node. It expects `npm run build` to have run, and runs from the root of the repository.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { archive, writeChecksums } from './package/archive.ts';
import { buildDeb } from './package/deb.ts';
import { addFfmpeg } from './package/ffmpeg.ts';
import { assemble } from './package/folder.ts';
import { buildSetup } from './package/setup.ts';
import { type Target, TARGETS } from './package/targets.ts';
import { requireTool, Unavailable } from './package/tools.ts';

const USAGE = `Usage: npm run package -- [OPTION...] [TARGET...]
  TARGET         ${TARGETS.map(({ name }) => name).join(', ')} (default: all)
  --out DIR      where to put the downloads (default: dist)
  --runtime DIR  for a single target, use this unpacked Node release instead of conda-forge's
  --node MAJOR   for testing: take this older line of Node from conda-forge, and let the program accept it
  --fast         for testing: compress quickly, and leave out Windows' ffmpeg and setup file`;
const EXIT_USAGE = 2;
/** A tool or a download is missing. The checks in test/package skip themselves on this code. */
const EXIT_UNAVAILABLE = 3;

function readArguments(): { targets: Target[]; out: string; runtime: string | undefined; isFast: boolean } {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: {
        out: { type: 'string' },
        runtime: { type: 'string' },
        node: { type: 'string' },
        fast: { type: 'boolean' },
      },
    });
    const unknown = positionals.find((word) => !TARGETS.some(({ name }) => name === word));
    if (unknown !== undefined) throw new Error(`Unknown target '${unknown}'`);
    const chosen = TARGETS.filter(({ name }) => positionals.length === 0 || positionals.includes(name));
    const targets = chosen.map((target) => ({ ...target, olderNode: values.node }));
    if (values.runtime !== undefined && targets.length > 1) throw new Error('--runtime needs exactly one target');
    return { targets, out: resolve(values.out ?? 'dist'), runtime: values.runtime, isFast: values.fast === true };
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${USAGE}`);
    return process.exit(EXIT_USAGE);
  }
}

const { targets, out, runtime, isFast } = readArguments();
// File modes end up in the downloads, which every user has to be able to read.
process.umask(0o022);
mkdirSync(out, { recursive: true });

const skipped: string[] = [];
for (const target of targets) {
  console.log(`Building ${target.name}`);
  const scratch = mkdtempSync(join(tmpdir(), 'spotify-peer-package-'));
  try {
    requireTool(target.os === 'win32' ? 'zip' : 'tar');
    if (target.debianArch !== undefined) requireTool('dpkg-deb');
    const hasSetup = target.os === 'win32' && !isFast;
    if (hasSetup) requireTool('makensis');
    const folder = assemble(target, { scratch, runtime });
    if (hasSetup) {
      console.log(`  ${addFfmpeg(folder, { scratch, out })}`);
      console.log(`  ${await buildSetup(folder, { scratch, out })}`);
    }
    console.log(`  ${archive(target, folder, { out, isFast })}`);
    if (target.debianArch !== undefined)
      console.log(`  ${buildDeb(target.debianArch, folder, { scratch, out, isFast })}`);
  } catch (error) {
    if (!(error instanceof Unavailable)) throw error;
    console.error(`Can't build ${target.name}: ${error.message}`);
    skipped.push(target.name);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

if (skipped.length < targets.length) console.log(`Checksums are in ${writeChecksums(out)}`);
if (skipped.length > 0) {
  console.error(`Not built: ${skipped.join(', ')}`);
  process.exitCode = EXIT_UNAVAILABLE;
}
