// Test files that need special treatment, by base name. The runner fails if a name here matches no file.

/** @typedef {typeof lists} Lists */
export const lists = {
  /** Files in test/unit and test/browser. */
  unit: {
    /** Started first, in this order, so that a run does not end with one long file on its own. */
    longest: [
      'app',
      'engine',
      'peer',
      'commands',
      'album-commands',
      'subsonic-calls',
      'web-logins',
      'services',
      'copies-peers',
      'scanner',
      'odd-files',
      'released',
      'restart',
      'house-networks',
      'house-accounts',
      'former-networks',
      'song-fetch',
      'discovery-sockets',
      'copies-here',
      'duties',
      'metrics',
      'copy-director',
      'simulation',
      'durability',
      'coordination',
    ],
    /** These change process-wide state, measure threads or memory, assert deadlines, or register a teardown on the
     *  root test, so each gets its own process.
     *  The other files share a few processes, which load the program only once. */
    isolated: [
      'audiobooks',
      'auto-bookmarks',
      'bookmarks',
      'change-events',
      'compression',
      'http',
      'http-access',
      'http-audio',
      'http-events',
      'listening-history',
      'meant-peers',
      'output-file',
      'renderer-media',
      'pages-served',
      'permissions',
      'playlist-views',
      'privacy',
      'subsonic-access',

      'app',
      'copies-here',
      'cover-uploads',
      'engine',
      'features',
      'formats',
      'listening',
      'paths',
      'quality',
      'released',
      'released-data',
      'released-speakers',
      'released-sync',
      'runner',
      'scanner',
      'search',
      'services',
      'setup',
      'song-fetch',
      'transcoding',
      'unattended-speaker',
      'windows-and-mac-files',
    ],
    /** CPU-bound and without deadlines. They run at the lowest priority, next to tests that mostly wait. */
    cpuBound: ['coordination', 'durability', 'membership', 'mutants', 'sim', 'simulation', 'small-worlds'],
    /** Left out of `npm test` and run by `--slow`. */
    slow: [
      'features',
      'formats',
      'mutants',
      'quality',
      'released-speakers',
      'roles',
      'sim',
      'small-worlds',
      'supysonic',
      'unattended-speaker',
    ],
    /** Randomized tests, which try many more cases under `--soak`. */
    randomized: ['coordination', 'durability', 'membership', 'people', 'simulation'],
  },
  /** Files in test/lab/scenarios. */
  lab: {
    longest: ['speaker-album', 'suggestions', 'doctor', 'away', 'two-homes', 'travelling-laptop'],
    /** Part of `npm test`. Every other scenario is run by `--slow`. */
    quick: ['full-disk', 'gateway', 'monitor', 'simple-resolver'],
    /** These measure audio gaps or assert tight deadlines, so nothing else runs next to them. */
    exclusive: [
      'collection',
      'coordination',
      'five-hosts',
      'party',
      'plays',
      'replication',
      'rooms',
      'speaker-takeover',
      'web-survival',
    ],
  },
};
