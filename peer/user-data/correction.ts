// Corrections: better tags for a song, shown in the whole house without touching a file. Each field has its own
// register, so two people can correct different fields at once. The newest correction counts. A tombstone brings back
// the file's tag.
//
// `correction/<song>/<field>` -> [text or number, profile, corrected-at wall ms, …]
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { PeerError } from '../../lib/errors.ts';
import { isId, type SongId } from '../../lib/ids.ts';
import { TAG_CHARACTERS_MAX, VALUE_BYTES_MAX } from '../../lib/limits.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import type { WallClock } from '../../lib/time.ts';
import { typedName } from '../../lib/typed-names.ts';
import type { Correction } from '../../storage/library/correction.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { piecesOf, readChosenCover } from './chosen-cover.ts';
import { defineKind, defineRegister } from './kind.ts';
import { newest, setWithin } from './merge.ts';
import { checkProfile, type NamedProfile, type Profile } from './profile.ts';
import type { Writer } from './writer.ts';

const FIELDS = ['title', 'artist', 'album', 'track', 'year', 'cover'] as const;
export type Field = (typeof FIELDS)[number];
const NUMBERS: readonly Field[] = ['track', 'year'];
const NUMBER_MAX = 9_999;

export interface CorrectionRecord {
  readonly value: string | number;
  readonly by: Profile;
  /** Wall time for people to read. Merging ignores it. */
  readonly at: WallClock;
  /** Further elements that a newer version wrote. An edit keeps them. */
  readonly rest: readonly unknown[];
}

interface Corrected {
  readonly song: SongId;
  readonly field: Field;
}

type Shown = Map<SongId, Map<Field, CorrectionRecord>>;

const check = checker('BAD_OPERATION');

export const correctionKey = ({ song, field }: Corrected): string => `correction/${song}/${field}`;

export function parseCorrectionKey(key: string): Corrected | undefined {
  const [kind, song, field, more] = key.split('/');
  const isOurs = kind === 'correction' && isId(song) && (FIELDS as readonly string[]).includes(field ?? '') && more === undefined;
  return isOurs ? ({ song, field } as Corrected) : undefined;
}

export const encodeCorrection = ({ value, by, at, rest }: CorrectionRecord): Value => encode([value, by, at, ...rest]);

/** @throws PeerError BAD_OPERATION */
export function decodeCorrection(field: Field, bytes: Value): CorrectionRecord {
  const [value, by, at, ...rest] = check.list(decode(bytes, { bytesMax: VALUE_BYTES_MAX, code: 'BAD_OPERATION' }), 3);
  const isGood = NUMBERS.includes(field) ? check.count(value) <= NUMBER_MAX : check.text(value, TAG_CHARACTERS_MAX) !== '' || field !== 'title';
  if (!isGood || (field === 'cover' && !isId(value))) check.fail(`a ${field}`);
  return { value: value as string | number, by: checkProfile(by), at: check.count(at), rest };
}

/** The form in which a typed text is stored. An empty text clears the field, which a title does not allow.
 *  @throws PeerError BAD_USAGE */
const tidy = (field: Field, text: string): string =>
  field !== 'title' && text.trim() === '' ? '' : typedName(text, { what: `the ${field}`, charactersMax: TAG_CHARACTERS_MAX });

class CorrectionsOfPeople {
  readonly #writer: Writer;
  readonly #shown: () => Shown;

  constructor(writer: Writer, shown: () => Shown) {
    this.#writer = writer;
    this.#shown = shown;
  }

  of(song: SongId): Correction | undefined {
    const fields = this.#shown().get(song);
    return fields && Object.fromEntries([...fields].map(([field, { value }]) => [field, value]));
  }

  /** All corrected songs, with their corrected fields. */
  all(): ReadonlyMap<SongId, ReadonlyMap<Field, CorrectionRecord>> {
    return this.#shown();
  }

  /** Corrects fields of some songs, alike for all of them. A `picture` becomes the cover.
   *  @throws PeerError BAD_USAGE, NOT_FOUND, TOO_LARGE */
  async correct(who: NamedProfile, songs: readonly SongId[], { picture, ...fields }: Omit<Correction, 'cover'> & { readonly picture?: Uint8Array | undefined }): Promise<Acknowledgement> {
    const words = Object.entries(fields).map(([field, value]) => ({ field: field as Field, value: typeof value === 'string' ? tidy(field as Field, value) : (value as number) }));
    const cover = picture && piecesOf(picture);
    if (cover) words.push({ field: 'cover', value: cover.cover });
    if (words.length === 0) throw new PeerError('BAD_USAGE', 'say what to correct');
    return this.#writer.inTurn('corrections', async () => {
      await this.#writer.checkSongs(songs);
      const at = this.#writer.wall();
      const changes = songs.flatMap((song) =>
        words.map(({ field, value }) => {
          const rest = this.#shown().get(song)?.get(field)?.rest ?? [];
          return { key: correctionKey({ song, field }), value: encodeCorrection({ value, by: who.profile, at, rest }) };
        }),
      );
      // the picture goes first, so that other machines have it before a song names it
      return this.#writer.write([...this.#writer.introduce(who), ...(cover?.changes ?? []), ...changes]);
    });
  }

  /** Takes back this person's corrections of some songs. Other people's corrections stay.
   *  @returns how many there were
   *  @throws PeerError NOT_FOUND when there was none */
  undo({ profile }: NamedProfile, songs: readonly SongId[]): Promise<{ readonly undone: number; readonly acknowledged: Acknowledgement }> {
    return this.#writer.inTurn('corrections', async () => {
      const shown = this.#shown();
      const all = songs.flatMap((song) => [...(shown.get(song) ?? [])].map(([field, { by }]) => ({ song, field, by })));
      const changes = all.filter(({ by }) => by === profile).map((corrected) => ({ key: correctionKey(corrected), value: null }));
      if (changes.length === 0) {
        const others = [...new Set(all.map(({ by }) => by))].join(', ');
        throw new PeerError('NOT_FOUND', others === '' ? 'nothing was corrected there' : `${profile} corrected nothing there, but ${others} did`);
      }
      return { undone: changes.length, acknowledged: await this.#writer.write(changes) };
    });
  }

  /** A cover that somebody chose, by its id. Null when it is not here, or not all of it yet. */
  cover(id: string): Promise<Uint8Array | null> {
    return readChosenCover(this.#writer, id);
  }
}

export const corrections = defineKind({
  registers: {
    correction: defineRegister<Shown, Corrected>({
      parts: parseCorrectionKey,
      put: (songs, { song, field }, winners) => setWithin(songs, song, field, newest(winners, (value) => decodeCorrection(field, value))?.record),
      facts: (value, { field }) => {
        const { value: now, by, at } = decodeCorrection(field, value);
        return { at, profile: by, value: now };
      },
      sentence: {
        needs: ['song', 'field'],
        words: async ({ song = '', field = '', profile = '' }, { event: { value }, deleted, names }) => {
          const title = await names.song(song);
          if (deleted) return `took back the corrected ${field} of ${title}`;
          return `${profile} corrected the ${field} of ${title}${field === 'cover' ? '' : `: ${String(value)}`}`;
        },
      },
    }),
  },
  empty: (): Shown => new Map(),
  actions: (writer, shown) => new CorrectionsOfPeople(writer, shown),
});
