// The systems that downloads are built for.

export interface Target {
  /** As it appears in file names. */
  readonly name: string;
  readonly os: 'linux' | 'win32' | 'darwin';
  readonly cpu: 'x64' | 'arm64';
  readonly condaPlatform: string;
  /** A major version that replaces `NODE_VERSION` in a test. */
  readonly olderNode?: string;
  /** Set if the target also gets a .deb. */
  readonly debianArch?: string;
}

/** The official release that published downloads contain. */
export const NODE_VERSION = '26.15.1';

export const TARGETS: readonly Target[] = [
  { name: 'linux-x64', os: 'linux', cpu: 'x64', condaPlatform: 'linux-64', debianArch: 'amd64' },
  {
    name: 'linux-arm64',
    os: 'linux',
    cpu: 'arm64',
    condaPlatform: 'linux-aarch64',
    debianArch: 'arm64',
  },
  { name: 'windows-x64', os: 'win32', cpu: 'x64', condaPlatform: 'win-64' },
  { name: 'macos-arm64', os: 'darwin', cpu: 'arm64', condaPlatform: 'osx-arm64' },
  { name: 'macos-x64', os: 'darwin', cpu: 'x64', condaPlatform: 'osx-64' },
];

/** The oldest systems that their Node and sharp run on. */
export const GLIBC_MIN = '2.28';
export const MACOS_MIN = '13.5';
