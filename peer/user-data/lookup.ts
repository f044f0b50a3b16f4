// The house's shared data for looking up lyrics and covers online: the switch that turns lookups on, the ids of found
// covers, and rejections, which say that a found cover or lyrics are wrong. Rejections name nobody. Their keys are
// random.
import { randomHalfId, type SongId } from '../../lib/ids.ts';
import * as codec from '../../lib/records/codecs.ts';
import { defineKey, textPart } from '../../lib/records/keys.ts';
import { defineValue } from '../../lib/records/values.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { Change } from '../replication/transaction.ts';
import { defineLine } from './base/backup-line.ts';
import type { Backup } from './base/backup.ts';
import { type ActionsOf, defineKind, defineRegister, type Register } from './base/kind.ts';
import { newest, setOrDelete, type Winners } from './base/merge.ts';
import { unchanged } from './base/move.ts';

const defineLookupKey = (register: string) => defineKey(register, { subject: textPart((text) => text !== '') });
type LookupKey = ReturnType<typeof defineLookupKey>;

/** The subject names a setting, and `on` is the only one. */
const SETTING_KEY = defineLookupKey('lookup');
/** The subject is the album. */
const FOUND_COVER_KEY = defineLookupKey('found-cover');
// The subject of a rejection is a random id.
const WRONG_COVER_KEY = defineLookupKey('wrong-cover');
const WRONG_LYRICS_KEY = defineLookupKey('wrong-lyrics');

export const LOOKUP_SWITCH_KEY = SETTING_KEY.of({ subject: 'on' });

/** These ids become parts of keys, URLs and file names. */
const plainId = codec.checked((wire) =>
  typeof wire === 'string' && /^[\w-]{1,80}$/.test(wire) ? wire : codec.check.fail('an ID'),
);

const FOUND_COVER_FIELDS = {
  entity: codec.oneOf(['release', 'release-group'] as const),
  mbid: plainId,
  // The id under which the library shows the picture.
  cover: plainId,
};

const SWITCH = defineValue({ isOn: codec.flag }, { least: 1 });
const FOUND_COVER = defineValue(FOUND_COVER_FIELDS);
/** The album whose cover is wrong, or the song whose lyrics are. */
const REJECTION = defineValue({ id: plainId });

const FOUND_COVER_LINE = defineLine('foundCover', { album: plainId, ...FOUND_COVER_FIELDS });
const WRONG_COVER_LINE = defineLine('wrongCover', { album: plainId });
const WRONG_LYRICS_LINE = defineLine('wrongLyrics', { song: codec.hexId<SongId>() });

export type FoundCover = codec.Decoded<typeof FOUND_COVER>;

interface All {
  isOn: boolean;
  readonly covers: Map<string, FoundCover>;
  readonly wrongCovers: Set<string>;
  readonly wrongLyrics: Set<SongId>;
}

const coverChange = (album: string, found: FoundCover | null): Change => ({
  key: FOUND_COVER_KEY.of({ subject: album }),
  value: found && FOUND_COVER.encode(found),
});

const rejection = (key: LookupKey, id: string): Change => ({
  key: key.of({ subject: randomHalfId() }),
  value: REJECTION.encode({ id }),
});

const register = (key: LookupKey, put: (all: All, winners: Winners, subject: string) => void): Register<All> =>
  defineRegister<All, { readonly subject: string }>({
    parts: key.parse,
    move: unchanged,
    put: (all, { subject }, winners) => put(all, winners, subject),
  });

function addRejected(rejected: Set<string>, winners: Winners): void {
  const latest = newest(winners, REJECTION.decode);
  if (latest) rejected.add(latest.record.id);
}

export const lookup = defineKind({
  registers: {
    lookup: register(SETTING_KEY, (all, winners, subject) => {
      if (subject === 'on') all.isOn = newest(winners, SWITCH.decode)?.record.isOn ?? false;
    }),
    'found-cover': register(FOUND_COVER_KEY, ({ covers }, winners, album) =>
      setOrDelete(covers, album, newest(winners, FOUND_COVER.decode)?.record),
    ),
    'wrong-cover': register(WRONG_COVER_KEY, (all, winners) => addRejected(all.wrongCovers, winners)),
    'wrong-lyrics': register(WRONG_LYRICS_KEY, (all, winners) => addRejected(all.wrongLyrics, winners)),
  },
  empty: (): All => ({ isOn: false, covers: new Map(), wrongCovers: new Set(), wrongLyrics: new Set() }),
  actions: (writer, all) => {
    const write = async (change: Change): Promise<Acknowledgement> => {
      const acknowledged = await writer.write([change]);
      await writer.settled();
      return acknowledged;
    };
    return {
      isOn: (): boolean => all().isOn,
      setOn: (isOn: boolean) => write({ key: LOOKUP_SWITCH_KEY, value: SWITCH.encode({ isOn }) }),
      /** By album, including rejected ones. */
      foundCovers: (): ReadonlyMap<string, FoundCover> => all().covers,
      setFoundCover: (album: string, found: FoundCover | null) => write(coverChange(album, found)),
      /** The ids that the albums had when their covers were rejected. */
      rejectedCovers: (): ReadonlySet<string> => all().wrongCovers,
      rejectCover: (album: string) => write(rejection(WRONG_COVER_KEY, album)),
      /** The ids that the songs had when their lyrics were rejected. */
      rejectedLyrics: (): ReadonlySet<SongId> => all().wrongLyrics,
      rejectLyrics: (song: SongId) => write(rejection(WRONG_LYRICS_KEY, song)),
    };
  },
});

type LookupRecord = codec.Decoded<typeof FOUND_COVER_LINE | typeof WRONG_COVER_LINE | typeof WRONG_LYRICS_LINE>;

/** Backups omit the switch, so that a restore never starts sending names to the internet. */
export const lookupBackup: Backup<{ readonly lookup: ActionsOf<typeof lookup> }, LookupRecord> = {
  parsers: {
    foundCover: FOUND_COVER_LINE.decode,
    wrongCover: WRONG_COVER_LINE.decode,
    wrongLyrics: WRONG_LYRICS_LINE.decode,
  },
  *export({ people }) {
    for (const album of people.lookup.rejectedCovers()) yield { type: 'wrongCover', album };
    for (const song of people.lookup.rejectedLyrics()) yield { type: 'wrongLyrics', song };
    for (const [album, found] of people.lookup.foundCovers()) yield { type: 'foundCover', album, ...found };
  },
  merger({ people, idOf }) {
    return (record) => {
      if (record.type === 'foundCover')
        return people.lookup.foundCovers().has(record.album) ? [] : [coverChange(record.album, record)];
      if (record.type === 'wrongCover')
        return people.lookup.rejectedCovers().has(record.album) ? [] : [rejection(WRONG_COVER_KEY, record.album)];
      const song = idOf(record.song);
      return people.lookup.rejectedLyrics().has(song) ? [] : [rejection(WRONG_LYRICS_KEY, song)];
    };
  },
};
