// Declares each kind of user data once. Replication, the event log, change events, the privacy rules and backups derive
// their lists from this table. The compiler checks the implementations in peer/user-data/kinds.ts against it.

/** The English names of a number in the summary of a restore. The plural defaults to the singular with an "s". */
type CountLabel = readonly [one: string, many?: string];

export interface KindDeclaration<Register extends string = string> {
  /** The first parts of its register keys. */
  readonly registers: readonly Register[];
  /** The data's audience on a network with accounts. Events and moves respect it, and routes must ask a `Viewer`.
   *  - `public`: all members and guests.
   *  - `listening`: those who may see the person's listening. The second part of each key must be the profile.
   *  - `personal`: only that person, even if their listening is shared. Keys are as for `listening`.
   *  - `playlist`: those who may see the playlist that the key names. */
  readonly privacy: 'public' | 'listening' | 'personal' | 'playlist';
  /** The event of `/api/events` that reports a change. `userData` also makes the kind's name a topic for pages. */
  readonly event: 'userData' | 'playing' | 'none';
  /** The registers whose changes appear in the event log. */
  readonly logged: readonly NoInfer<Register>[];
  /** True for data that people create deliberately: a network that has some never merges into another by itself. False
   *  for data that accrues during listening, which follows its computer into any network. */
  readonly keepsNetworksApart: boolean;
  /** Either the numbers that a restore reports for it, or the reason why backups omit it. */
  readonly backup: { readonly counts: Readonly<Record<string, CountLabel>> } | { readonly omitted: string };
}

export const declareKind = <const Register extends string, const Declaration>(
  declaration: KindDeclaration<Register> & Declaration,
): Declaration => declaration;

export const USER_DATA_KINDS = {
  profiles: declareKind({
    registers: ['profile', 'alias'],
    privacy: 'public',
    event: 'userData',
    logged: ['profile', 'alias'],
    keepsNetworksApart: false,
    backup: { counts: {} },
  }),
  privacy: declareKind({
    registers: ['privacy'],
    privacy: 'public',
    event: 'userData',
    logged: [],
    keepsNetworksApart: true,
    backup: { counts: { settings: ['privacy setting'] } },
  }),
  playlists: declareKind({
    registers: ['gone', 'visibility', 'comment', 'cover', 'follow', 'playlist', 'item'],
    privacy: 'playlist',
    event: 'userData',
    logged: ['playlist', 'item'],
    keepsNetworksApart: true,
    backup: { counts: { playlists: ['playlist'], playlistSongs: ['playlist entry', 'playlist entries'] } },
  }),
  placements: declareKind({
    registers: ['placement'],
    privacy: 'listening',
    event: 'userData',
    logged: [],
    keepsNetworksApart: false,
    backup: { counts: {} },
  }),
  stars: declareKind({
    registers: ['star'],
    privacy: 'listening',
    event: 'userData',
    logged: ['star'],
    keepsNetworksApart: true,
    backup: { counts: { likes: ['like'] } },
  }),
  lateLikes: declareKind({
    registers: ['late-like'],
    privacy: 'personal',
    event: 'none',
    logged: [],
    keepsNetworksApart: true,
    backup: { counts: {} },
  }),
  ratings: declareKind({
    registers: ['rating'],
    privacy: 'listening',
    event: 'userData',
    logged: ['rating'],
    keepsNetworksApart: true,
    backup: { counts: { ratings: ['rating'] } },
  }),
  hidden: declareKind({
    registers: ['hidden'],
    privacy: 'listening',
    event: 'userData',
    logged: ['hidden'],
    keepsNetworksApart: true,
    backup: { counts: { hidden: ['hidden item', 'hidden items'] } },
  }),
  stations: declareKind({
    registers: ['station'],
    privacy: 'public',
    event: 'userData',
    logged: [],
    keepsNetworksApart: true,
    backup: { counts: { stations: ['radio station', 'radio stations'] } },
  }),
  corrections: declareKind({
    registers: ['correction'],
    privacy: 'public',
    event: 'userData',
    logged: ['correction'],
    keepsNetworksApart: true,
    backup: { counts: { edits: ['edit'] } },
  }),
  plays: declareKind({
    registers: ['history', 'play', 'skip'],
    privacy: 'listening',
    event: 'userData',
    logged: ['play', 'skip'],
    keepsNetworksApart: false,
    backup: { counts: { plays: ['play'], skips: ['skip'] } },
  }),
  bookmarks: declareKind({
    registers: ['bookmark'],
    privacy: 'listening',
    event: 'userData',
    logged: [],
    keepsNetworksApart: false,
    backup: { counts: { bookmarks: ['bookmark'] } },
  }),
  alarms: declareKind({
    registers: ['alarm'],
    privacy: 'listening',
    event: 'userData',
    logged: [],
    keepsNetworksApart: true,
    backup: { counts: { alarms: ['alarm'] } },
  }),
  // Links are private, but their keys name nobody. They have neither log entries nor events.
  links: declareKind({
    registers: ['link'],
    privacy: 'public',
    event: 'none',
    logged: [],
    keepsNetworksApart: true,
    backup: { omitted: 'A link to a scrobbling service is useless without its token.' },
  }),
  imports: declareKind({
    registers: ['import'],
    privacy: 'personal',
    event: 'userData',
    logged: [],
    keepsNetworksApart: false,
    backup: { counts: {} },
  }),
  wishlist: declareKind({
    registers: ['dismissed'],
    privacy: 'personal',
    event: 'userData',
    logged: [],
    keepsNetworksApart: false,
    backup: { counts: {} },
  }),
  lookup: declareKind({
    registers: ['lookup', 'found-cover', 'wrong-cover', 'wrong-lyrics'],
    privacy: 'public',
    event: 'userData',
    logged: [],
    keepsNetworksApart: true,
    backup: { counts: {} },
  }),
  queues: declareKind({
    registers: ['session'],
    privacy: 'listening',
    event: 'playing',
    logged: ['session'],
    keepsNetworksApart: false,
    backup: { omitted: 'A queue belongs to a device, and is soon out of date.' },
  }),
  party: declareKind({
    registers: ['party-song', 'party-vote', 'party-link', 'party-guest'],
    privacy: 'public',
    event: 'playing',
    logged: [],
    keepsNetworksApart: false,
    backup: { omitted: 'A party is short-lived, and its link is a secret.' },
  }),
  devices: declareKind({
    registers: ['device'],
    privacy: 'public',
    event: 'playing',
    logged: [],
    keepsNetworksApart: false,
    backup: { omitted: 'A new installation has other devices.' },
  }),
  accounts: declareKind({
    registers: ['removed', 'account', 'password', 'app', 'app-day', 'logout'],
    privacy: 'public',
    event: 'userData',
    logged: ['removed', 'account', 'password', 'app'],
    keepsNetworksApart: true,
    backup: { omitted: 'A backup file must contain no passwords or logins.' },
  }),
} satisfies Readonly<Record<string, KindDeclaration>>;

type Kinds = typeof USER_DATA_KINDS;
export type KindName = keyof Kinds;
export type RegisterOf<Name extends KindName> = Kinds[Name]['registers'][number];
/** The names of the kinds whose declarations match `Fields`. */
export type KindWith<Fields> = { [Name in KindName]: Kinds[Name] extends Fields ? Name : never }[KindName];

const DECLARATIONS = Object.entries(USER_DATA_KINDS) as [KindName, KindDeclaration][];
const BY_REGISTER = new Map(DECLARATIONS.flatMap(([, kind]) => kind.registers.map((name) => [name, kind] as const)));

/** @returns undefined for the registers of computers, and for those that a newer version has added */
export const declarationOf = (register: string): KindDeclaration | undefined => BY_REGISTER.get(register);

export const registersWhere = (matches: (kind: KindDeclaration, register: string) => boolean): string[] =>
  [...BY_REGISTER].flatMap(([register, kind]) => (matches(kind, register) ? register : []));

export function kindsWith<const Fields extends Partial<Pick<KindDeclaration, 'privacy' | 'event'>>>(
  fields: Fields,
): KindWith<Fields>[] {
  const matching = DECLARATIONS.filter(
    ([, { privacy, event }]) => privacy === (fields.privacy ?? privacy) && event === (fields.event ?? event),
  );
  return matching.map(([name]) => name as KindWith<Fields>);
}

/** `smartSongs` means that the rules of a smart playlist may select other songs now. */
export const USER_DATA_TOPICS = [...kindsWith({ event: 'userData' }), 'smartSongs'] as const;

/** The topics whose changes name the person whose data has changed. */
export const PROFILE_TOPICS = [
  ...kindsWith({ privacy: 'listening', event: 'userData' }),
  ...kindsWith({ privacy: 'personal', event: 'userData' }),
];

export type RestoreCount = {
  [Name in KindName]: Kinds[Name]['backup'] extends { readonly counts: infer Counts } ? keyof Counts : never;
}[KindName];

/** A restore reports these numbers last, because people care about them least. */
const MINOR_COUNTS: readonly string[] = ['edits', 'settings'] satisfies RestoreCount[];

/** The numbers that a restore reports, in the order in which they are shown. */
export const RESTORE_COUNTS = DECLARATIONS.flatMap(([, { backup }]) =>
  Object.entries('counts' in backup ? backup.counts : {}).map(([name, [one, many = `${one}s`]]) => ({
    name: name as RestoreCount,
    one,
    many,
  })),
).sort((a, b) => MINOR_COUNTS.indexOf(a.name) - MINOR_COUNTS.indexOf(b.name));

/** An object with the same value for each number that a restore reports. */
export const forEachCount = <T>(value: T): Record<RestoreCount, T> =>
  Object.fromEntries(RESTORE_COUNTS.map(({ name }) => [name, value])) as Record<RestoreCount, T>;
