// A Rolldown and Vite plugin that writes LICENSES.txt, the third-party notices of every package in a bundle.
// Vite's own `build.license` only covers the web app, and accepts a package without a licence text.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Licences that ask for nothing but a notice. Any other package has to stay outside the bundle. */
const PERMISSIVE = ['0BSD', 'Apache-2.0', 'BlueOak-1.0.0', 'BSD-2-Clause', 'BSD-3-Clause', 'CC0-1.0', 'ISC', 'MIT'];
const MIT_OPENING = 'Permission is hereby granted';
export const SEPARATOR = `\n${'-'.repeat(80)}\n\n`;

/** @typedef {{ name: string, version: string, license: string, author?: string | { name: string } }} Manifest */

/**
 * Returns the folder of the package that a module belongs to, or undefined for our own and generated modules.
 * @param {string} moduleId an absolute path with either kind of slash
 */
export function packageFolder(moduleId) {
  if (moduleId.startsWith('\0')) return undefined;
  return /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(moduleId.replaceAll('\\', '/'))?.[0];
}

/**
 * @param {string} folder
 * @param {RegExp} pattern
 */
function readMatching(folder, pattern) {
  const names = readdirSync(folder).filter((name) => pattern.test(name));
  return names
    .sort()
    .map((name) => readFileSync(join(folder, name), 'utf8').trim())
    .join('\n\n')
    .trim();
}

/**
 * @param {string} folder
 * @param {Manifest} manifest
 */
export function licenceText(folder, { license, author }) {
  const files = readMatching(folder, /^(licen[cs]e|copying)([.-]|$)/i);
  if (files !== '' || license !== 'MIT') return files;

  // Some MIT packages have the text in their README, and some only name the licence and the author.
  const section = readMatching(folder, /^readme(\.|$)/i)
    .split(/^#+ /m)
    .find((text) => text.includes(MIT_OPENING));
  if (section !== undefined) return section.trim();
  if (author === undefined) return '';
  const ours = readFileSync(new URL('../LICENSE', import.meta.url), 'utf8');
  const holder = typeof author === 'string' ? author : author.name;
  return `MIT License\n\nCopyright (c) ${holder}\n\n${ours.slice(ours.indexOf(MIT_OPENING)).trim()}`;
}

/**
 * Returns a package's entry in LICENSES.txt. Throws if the package may not be bundled.
 * @param {string} folder
 */
export function noticeFor(folder) {
  /** @type {Manifest} */
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const { name, version, license } = manifest;
  const failure = `Can't bundle ${name} ${version}`;
  const advice = 'Add it to scripts/external.mjs, or use another package.';
  if (
    !String(license)
      .split(' AND ')
      .every((each) => PERMISSIVE.includes(each))
  )
    throw new Error(`${failure}: ${license} isn't a known permissive licence. ${advice}`);
  const text = licenceText(folder, manifest);
  if (text === '') throw new Error(`${failure}: it has no licence text. ${advice}`);
  // The Apache licence requires passing on a NOTICE file too.
  const parts = [
    `${name} ${version} (${license})`,
    text,
    readMatching(folder, /^(notice|third_party_licenses)(\.|$)/i),
  ];
  return `${parts.join('\n\n').trim()}\n`;
}

/**
 * Several builds into one folder can share the plugin. The last one then writes the notices of all.
 * @returns {import('rolldown').Plugin}
 */
export function notices() {
  /** @type {Set<string>} */
  const folders = new Set();
  return {
    name: 'third-party-notices',
    generateBundle(_options, bundle) {
      const moduleIds = Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
      for (const folder of moduleIds.flatMap((id) => packageFolder(id) ?? [])) folders.add(folder);
      const entries = new Set([...folders].map(noticeFor));
      this.emitFile({ type: 'asset', fileName: 'LICENSES.txt', source: [...entries].sort().join(SEPARATOR) });
    },
  };
}
