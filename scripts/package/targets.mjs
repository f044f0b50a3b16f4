// The systems that downloads are built for.

/**
 * @typedef {object} Target
 * @property {string} name as it appears in file names
 * @property {'linux' | 'win32' | 'darwin'} os
 * @property {'x64' | 'arm64'} cpu
 * @property {string} condaPlatform
 * @property {string} nodeVersion the official release that its published downloads contain
 * @property {string} [debianArch] set if the target also gets a .deb
 */

const NODE_24 = '24.24.0';
/** Node 24 needs macOS 13.5, which many Macs can't install. */
const NODE_22 = '22.24.0';

/** @type {readonly Target[]} */
export const TARGETS = [
  { name: 'linux-x64', os: 'linux', cpu: 'x64', condaPlatform: 'linux-64', nodeVersion: NODE_24, debianArch: 'amd64' },
  {
    name: 'linux-arm64',
    os: 'linux',
    cpu: 'arm64',
    condaPlatform: 'linux-aarch64',
    nodeVersion: NODE_24,
    debianArch: 'arm64',
  },
  { name: 'windows-x64', os: 'win32', cpu: 'x64', condaPlatform: 'win-64', nodeVersion: NODE_24 },
  { name: 'macos-arm64', os: 'darwin', cpu: 'arm64', condaPlatform: 'osx-arm64', nodeVersion: NODE_22 },
  { name: 'macos-x64', os: 'darwin', cpu: 'x64', condaPlatform: 'osx-64', nodeVersion: NODE_22 },
];

/** The oldest systems that their Node and sharp run on. */
export const GLIBC_MIN = '2.28';
export const MACOS_MIN = '11.0';
