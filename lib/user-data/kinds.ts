// Declares each kind of user data once. Replication, the event log, change events, the privacy rules, backups and restore
// offers derive their lists from this table. The compiler checks the implementations in peer/user-data/kinds.ts against it.

/** The English names of a number in the summary of a restore. The plural defaults to the singular with an "s". */
type CountLabel = readonly [one: string, many?: string];

/** The data's audience on a network with accounts. Events and moves respect it, and routes must ask a `Viewer`.
 *  - `public`: all members and guests.
 *  - `listening`: those who may see the person's listening. The second part of each key must be the profile.
 *  - `personal`: only that person, even if their listening is shared. Keys are as for `listening`.
 *  - `playlist`: those who may see the playlist that the key names. */
type Audience =
  | { readonly privacy: 'public' | 'playlist' }
  | {
      readonly privacy: 'listening' | 'personal';
      /** True if the data must stay behind with a person's private playlists when a computer moves to another network,
       *  because it can hold their names or songs. */
      readonly staysWithPrivatePlaylists: boolean;
    };

interface BackedUp<Count extends string> {
  /** The numbers that a restore reports, and that the kind's merger adds to. */
  readonly counts: Readonly<Record<Count, CountLabel>>;
  /** The numbers that cause a restore offer when a backup disk has records that the house never had. The offer counts
   *  what the kind's merger would add. Neither the offer nor its restore includes what people have deleted here. */
  readonly causesOffer: readonly NoInfer<Count>[];
  /** True if a backup disk is out of date until it has saved a change. False for data that changes by itself while people
   *  listen, because a disk would never be up to date. That data goes into the next backup that is saved anyway. */
  readonly outdatesDisks: boolean;
}

export type KindDeclaration<Register extends string = string, Count extends string = string> = Audience & {
  /** The first parts of its register keys. Two kinds may share one if they differ only in their backup's counts. */
  readonly registers: readonly Register[];
  /** The event of `/api/events` that reports a change. `userData` also makes the kind's name a topic for pages. */
  readonly event: 'userData' | 'playing' | 'none';
  /** The registers whose changes appear in the event log. */
  readonly logged: readonly NoInfer<Register>[];
  /** True for data that people create deliberately: a network that has some never merges into another by itself. False
   *  for data that accrues during listening, which follows its computer into any network. */
  readonly keepsNetworksApart: boolean;
  /** The id of an album or artist derives from its tags, so it changes when someone edits or retags the name. If this is
   *  true, data that is stored under a former id is read, changed and removed under the current one. Such a kind is
   *  implemented with `defineAnnotations` or `defineMarks`. */
  readonly followsAlbumRenames: boolean;
  /** What a change does to cached lists of songs, such as smart playlists and the lists behind recommendations.
   *  - `keep`: nothing. No list may depend on the data.
   *  - `rebuild`: they are rebuilt when they are next needed.
   *  - `announce`: pages are also told that the person's smart playlists about listening may have other songs. */
  readonly songLists: 'keep' | 'rebuild' | 'announce';
  /** Either how backups treat it, or the reason why they omit it. */
  readonly backup: BackedUp<Count> | { readonly omitted: string };
};

/** Checks a declaration, and keeps its literal types for the types that are derived from the table. */
export const declareKind = <const Register extends string, const Count extends string, const Declaration>(
  declaration: KindDeclaration<Register, Count> & Declaration,
): Declaration => declaration;

export const USER_DATA_KINDS = {
  profiles: declareKind({
    registers: ['profile', 'alias'],
    privacy: 'public',
    event: 'userData',
    logged: ['profile', 'alias'],
    keepsNetworksApart: false,
    followsAlbumRenames: false,
    songLists: 'rebuild',
    backup: { counts: {}, causesOffer: [], outdatesDisks: true },
  }),
  privacy: declareKind({
    registers: ['privacy'],
    privacy: 'public',
    event: 'userData',
    logged: [],
    keepsNetworksApart: true,
    followsAlbumRenames: false,
    songLists: 'rebuild',
    backup: { counts: { settings: ['privacy setting'] }, causesOffer: [], outdatesDisks: true },
  }),
  playlists: declareKind({
    registers: ['gone', 'visibility', 'comment', 'cover', 'follow', 'playlist', 'item'],
    privacy: 'playlist',
    event: 'userData',
    logged: ['playlist', 'item'],
    keepsNetworksApart: true,
    followsAlbumRenames: false,
    songLists: 'rebuild',
    backup: {
      counts: { playlists: ['playlist'], playlistSongs: ['playlist entry', 'playlist entries'] },
      causesOffer: ['playlists', 'playlistSongs'],
      outdatesDisks: true,
    },
  }),
  placements: declareKind({
    registers: ['placement'],
    privacy: 'listening',
    staysWithPrivatePlaylists: false,
    event: 'userData',
    logged: [],
    keepsNetworksApart: false,
    followsAlbumRenames: false,
    songLists: 'keep',
    backup: { counts: {}, causesOffer: [], outdatesDisks: true },
  }),
  stars: declareKind({
    registers: ['star'],
    privacy: 'listening',
    staysWithPrivatePlaylists: false,
    event: 'userData',
    logged: ['star'],
    keepsNetworksApart: true,
    followsAlbumRenames: true,
    songLists: 'announce',
    backup: { counts: { likes: ['like'] }, causesOffer: ['likes'], outdatesDisks: true },
  }),
  lateLikes: declareKind({
    registers: ['late-like'],
    privacy: 'personal',
    staysWithPrivatePlaylists: false,
    event: 'none',
    logged: [],
    keepsNetworksApart: true,
    followsAlbumRenames: false,
    songLists: 'rebuild',
    backup: { counts: {}, causesOffer: [], outdatesDisks: true },
  }),
  ratings: declareKind({
    registers: ['rating'],
    privacy: 'listening',
    staysWithPrivatePlaylists: false,
    event: 'userData',
    logged: ['rating'],
    keepsNetworksApart: true,
    followsAlbumRenames: true,
    songLists: 'announce',
    backup: { counts: { ratings: ['rating'] }, causesOffer: [], outdatesDisks: true },
  }),
  hidden: declareKind({
    registers: ['hidden'],
    privacy: 'listening',
    staysWithPrivatePlaylists: false,
    event: 'userData',
    logged: ['hidden'],
    keepsNetworksApart: true,
    followsAlbumRenames: true,
    songLists: 'announce',
    backup: { counts: { hidden: ['hidden item', 'hidden items'] }, causesOffer: [], outdatesDisks: true },
  }),
  stations: declareKind({
    registers: ['station'],
    privacy: 'public',
    event: 'userData',
    logged: [],
    keepsNetworksApart: true,
    followsAlbumRenames: false,
    songLists: 'rebuild',
    backup: { counts: { stations: ['radio station', 'radio stations'] }, causesOffer: [], outdatesDisks: true },
  }),
  corrections: declareKind({
    registers: ['correction', 'replaced-edit', 'renamed'],
    privacy: 'public',
    event: 'userData',
    logged: ['correction'],
    keepsNetworksApart: true,
    followsAlbumRenames: false,
    songLists: 'rebuild',
    backup: { counts: { edits: ['edit'] }, causesOffer: [], outdatesDisks: true },
  }),
  plays: declareKind({
    registers: ['history', 'play', 'skip'],
    privacy: 'listening',
    staysWithPrivatePlaylists: false,
    event: 'userData',
    logged: ['play', 'skip'],
    keepsNetworksApart: false,
    followsAlbumRenames: false,
    songLists: 'announce',
    backup: { counts: { plays: ['play'], skips: ['skip'] }, causesOffer: ['plays'], outdatesDisks: false },
  }),
  bookmarks: declareKind({
    registers: ['bookmark'],
    privacy: 'listening',
    staysWithPrivatePlaylists: false,
    event: 'userData',
    logged: [],
    keepsNetworksApart: false,
    followsAlbumRenames: false,
    songLists: 'keep',
    backup: { counts: { bookmarks: ['bookmark'] }, causesOffer: [], outdatesDisks: false },
  }),
  finished: declareKind({
    registers: ['bookmark'],
    privacy: 'listening',
    staysWithPrivatePlaylists: false,
    event: 'userData',
    logged: [],
    keepsNetworksApart: false,
    followsAlbumRenames: false,
    songLists: 'keep',
    backup: { counts: { finished: ['finished recording'] }, causesOffer: [], outdatesDisks: false },
  }),
  alarms: declareKind({
    registers: ['alarm'],
    privacy: 'listening',
    staysWithPrivatePlaylists: false,
    event: 'userData',
    logged: [],
    keepsNetworksApart: true,
    followsAlbumRenames: false,
    songLists: 'rebuild',
    backup: { counts: { alarms: ['alarm'] }, causesOffer: [], outdatesDisks: true },
  }),
  // Links to scrobbling services are private, but their keys name nobody. They have neither log entries nor events.
  links: declareKind({
    registers: ['link'],
    privacy: 'public',
    event: 'none',
    logged: [],
    keepsNetworksApart: true,
    followsAlbumRenames: false,
    songLists: 'rebuild',
    backup: { omitted: 'A link to a scrobbling service is useless without its token.' },
  }),
  imports: declareKind({
    registers: ['import'],
    privacy: 'personal',
    staysWithPrivatePlaylists: false,
    event: 'userData',
    logged: [],
    keepsNetworksApart: false,
    followsAlbumRenames: false,
    songLists: 'announce',
    backup: { counts: {}, causesOffer: [], outdatesDisks: true },
  }),
  wishlist: declareKind({
    registers: ['dismissed'],
    privacy: 'personal',
    staysWithPrivatePlaylists: false,
    event: 'userData',
    logged: [],
    keepsNetworksApart: false,
    followsAlbumRenames: false,
    songLists: 'rebuild',
    backup: { counts: {}, causesOffer: [], outdatesDisks: true },
  }),
  lookup: declareKind({
    registers: ['lookup', 'found-cover', 'wrong-cover', 'wrong-lyrics'],
    privacy: 'public',
    event: 'userData',
    logged: [],
    keepsNetworksApart: true,
    // The search for covers compares rejections with an album's former ids itself.
    followsAlbumRenames: false,
    songLists: 'rebuild',
    backup: { counts: {}, causesOffer: [], outdatesDisks: false },
  }),
  libraryNames: declareKind({
    registers: ['library-name'],
    privacy: 'public',
    event: 'userData',
    logged: [],
    keepsNetworksApart: false,
    followsAlbumRenames: false,
    songLists: 'keep',
    backup: { counts: {}, causesOffer: [], outdatesDisks: true },
  }),
  queues: declareKind({
    registers: ['session'],
    privacy: 'listening',
    staysWithPrivatePlaylists: true,
    event: 'playing',
    logged: ['session'],
    keepsNetworksApart: false,
    followsAlbumRenames: false,
    songLists: 'keep',
    backup: { omitted: 'A queue belongs to a device, and is soon out of date.' },
  }),
  party: declareKind({
    registers: ['party-song', 'party-vote', 'party-link', 'party-guest'],
    privacy: 'public',
    event: 'playing',
    logged: [],
    keepsNetworksApart: false,
    followsAlbumRenames: false,
    songLists: 'keep',
    backup: { omitted: 'A party is short-lived, and its link is a secret.' },
  }),
  devices: declareKind({
    registers: ['device'],
    privacy: 'public',
    event: 'playing',
    logged: [],
    keepsNetworksApart: false,
    followsAlbumRenames: false,
    songLists: 'keep',
    backup: { omitted: 'A new installation has other devices.' },
  }),
  accounts: declareKind({
    registers: ['removed', 'account', 'password', 'app', 'app-day', 'logout'],
    privacy: 'public',
    event: 'userData',
    logged: ['removed', 'account', 'password', 'app'],
    keepsNetworksApart: true,
    followsAlbumRenames: false,
    songLists: 'rebuild',
    backup: { omitted: 'A backup file must contain no passwords or logins.' },
  }),
} satisfies Readonly<Record<string, KindDeclaration>>;

type Kinds = typeof USER_DATA_KINDS;
export type KindName = keyof Kinds;
export type RegisterOf<Name extends KindName> = Kinds[Name]['registers'][number];
/** The names of the kinds whose declarations match `Fields`. */
export type KindWith<Fields> = { [Name in KindName]: Kinds[Name] extends Fields ? Name : never }[KindName];

export const DECLARATIONS = Object.entries(USER_DATA_KINDS) as [KindName, KindDeclaration][];
const BY_REGISTER = new Map(DECLARATIONS.flatMap(([, kind]) => kind.registers.map((name) => [name, kind] as const)));

/** @returns undefined for the registers of computers, and for those that a newer version has added */
export const declarationOf = (register: string): KindDeclaration | undefined => BY_REGISTER.get(register);

/** The names of the registers that match, from all kinds. */
export const registersWhere = (matches: (kind: KindDeclaration, register: string) => boolean): string[] =>
  [...BY_REGISTER].flatMap(([register, kind]) => (matches(kind, register) ? register : []));

/** The names of the kinds that have these values. A field that is omitted matches every kind. */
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

/** The name of any number that a restore reports, such as `likes`. */
export type RestoreCount = {
  [Name in KindName]: Kinds[Name]['backup'] extends { readonly counts: infer Counts } ? keyof Counts : never;
}[KindName];

interface NamedCount<Name> {
  readonly name: Name;
  readonly one: string;
  readonly many: string;
}

/** A restore reports these numbers last, because people care about them least. */
const MINOR_COUNTS: readonly string[] = ['edits', 'settings'] satisfies RestoreCount[];

/** The numbers that a restore reports, in the order in which they are shown: that of the table, with the minor ones
 *  last. The others all have the index -1, so the stable sort leaves their order alone. */
export const RESTORE_COUNTS: readonly NamedCount<RestoreCount>[] = DECLARATIONS.flatMap(([, { backup }]) =>
  Object.entries('counts' in backup ? backup.counts : {}).map(([name, [one, many = `${one}s`]]) => ({
    name: name as RestoreCount,
    one,
    many,
  })),
).sort((a, b) => MINOR_COUNTS.indexOf(a.name) - MINOR_COUNTS.indexOf(b.name));

/** The names of the kind's numbers that cause a restore offer. A kind that backups omit has none. */
export const offeredCountsOf = ({ backup }: KindDeclaration): readonly string[] =>
  'causesOffer' in backup ? backup.causesOffer : [];

/** The name of any number that causes a restore offer. */
export type OfferedCount = {
  [Name in KindName]: Kinds[Name]['backup'] extends { readonly causesOffer: readonly (infer Count)[] } ? Count : never;
}[KindName];

const OFFERED = new Set(DECLARATIONS.flatMap(([, kind]) => offeredCountsOf(kind)));

export const isOffered = (name: RestoreCount): name is OfferedCount => OFFERED.has(name);

/** The numbers that a restore offer reports, in the order in which they are shown. */
export const OFFERED_COUNTS = RESTORE_COUNTS.filter((count): count is NamedCount<OfferedCount> =>
  isOffered(count.name),
);

/** An object with a value for each of these numbers. */
export const forEachCount = <Name extends string, T>(
  counts: readonly NamedCount<Name>[],
  valueOf: (count: NamedCount<Name>) => T,
): Record<Name, T> => Object.fromEntries(counts.map((count) => [count.name, valueOf(count)])) as Record<Name, T>;
