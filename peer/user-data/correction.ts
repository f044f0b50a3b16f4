// Corrections: better tags for a song, shown in the whole network without touching a file. Each field has its own
// register, so two people can correct different fields at once. The newest correction counts. A tombstone brings back
// the file's tag. A correction is stored under the id of one encoding, and applies to the whole album track.
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import { TAG_CHARACTERS_MAX } from '../../lib/limits.ts';
import type { WallClock } from '../../lib/time.ts';
import { typedName } from '../../lib/typed-names.ts';
import { Album } from '../../storage/library/album-artist-genre.ts';
import type { CorrectionOrigin } from '../../storage/library/correction.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { piecesOf } from './base/chosen-cover.ts';
import { defineKind, defineRegister } from './base/kind.ts';
import { newest, setWithin } from './base/merge.ts';
import { type Move, unchanged, withField } from './base/move.ts';
import type { NamedProfile } from './base/profile.ts';
import type { SongRelations } from './base/song-relations.ts';
import type { GroupingField } from '../../storage/library/manual-grouping.ts';
import { fingerprintsOf } from '../../storage/library/replaced-tags.ts';
import type { Change } from '../replication/transaction.ts';
import { CorrectionReader, isEdit, type Shown, type Stamped } from './correction-reader.ts';
import {
  BASIC_CORRECTION,
  type Corrected,
  CORRECTION_KEY,
  decodeCorrection,
  type Field,
  type Replaced,
  REPLACED_KEY,
} from './correction-records.ts';
import { EditHistory, type Outcome } from './edit-history.ts';
import { type Edit, planEdit } from './edit-plan.ts';
import { FORMER_ID, FORMER_ID_KEY, type FormerIdParts, idsAtRisk } from './former-id-records.ts';

export interface Edited {
  /** Identifies the action, for `revert`. */
  readonly editedAtMs: WallClock;
  readonly acknowledged: Acknowledgement;
}

const onePerKey = (changes: readonly Change[]): Change[] => [...new Map(changes.map((one) => [one.key, one])).values()];
const isCredit = (field: Field): boolean => field === 'artist' || field === 'albumArtist';
const nameOf = (field: string): string => (field.endsWith('Artist') ? 'album artist' : field);

/** The form in which a typed text is stored. An empty text clears the field, which a title does not allow.
 *  @throws PeerError BAD_USAGE */
const tidy = (field: Field, text: string): string =>
  field !== 'title' && text.trim() === ''
    ? ''
    : typedName(text, { what: `the ${nameOf(field)}`, charactersMax: TAG_CHARACTERS_MAX });

class CorrectionsOfPeople extends CorrectionReader {
  #latestAt: WallClock = 0;

  /** Corrects fields of some songs, and whatever follows from that (edit-plan.ts). A `picture` becomes the cover.
   *  @throws PeerError BAD_USAGE, NOT_FOUND, TOO_LARGE */
  async correct(
    who: NamedProfile,
    songs: readonly SongId[],
    { picture, ...fields }: Omit<Edit, 'cover'> & { readonly picture?: Uint8Array | undefined },
  ): Promise<Edited> {
    const cover = picture && piecesOf(picture);
    const typed = Object.entries(fields).map(([field, value]) => [
      field,
      typeof value === 'string' ? tidy(field as Field, value) : value,
    ]);
    const edit: Edit = { ...Object.fromEntries(typed), ...(cover && { cover: cover.cover }) };
    if (Object.keys(edit).length === 0) throw new PeerError('BAD_USAGE', 'specify what to edit');

    return this.#inTurn(async (recordings, at) => {
      this.writer.checkSongs(songs);
      const plan = planEdit(songs, edit, {
        trackOf: (song) => recordings.playable(recordings.trackOf(song)),
        correctionOf: (song) => this.of(recordings.correctionScope(song)),
        albumOf: (id) => {
          const found = this.writer.albumOrArtist(id);
          return found instanceof Album ? found : undefined;
        },
      });

      const outcomes: Outcome[] = [];
      for (const [track, { keptAlbumArtist, ...values }] of plan) {
        const files = (await Promise.all(recordings.idsOfTrack(track).map((id) => this.writer.filesOf(id)))).flat();
        for (const { id: song, madeFor } of recordings.correctionTargets(track)) {
          for (const [field, value] of Object.entries(values) as [Field, string | number][]) {
            const rest = this.shown().current.get(song)?.get(field)?.rest ?? [];
            const record = { value, by: who.profile, at, madeFor, replaced: fingerprintsOf(field, files), rest };
            outcomes.push({ song, field, record: isCredit(field) ? { ...record, keptAlbumArtist } : record });
          }
        }
      }
      // The picture goes first, so that other computers have it before a song names it.
      return this.#write(outcomes, at, [...this.writer.introduce(who), ...(cover?.changes ?? [])]);
    });
  }

  /** Runs one action at a time, each with a time of its own. */
  #inTurn<T>(action: (recordings: SongRelations, at: WallClock) => Promise<T>): Promise<T> {
    return this.writer.inTurn('corrections', async () => {
      const recordings = await this.writer.settledRecordings();
      this.#latestAt = Math.max(this.writer.wall(), this.#latestAt + 1);
      return action(recordings, this.#latestAt);
    });
  }

  get #history(): EditHistory {
    const { current, replaced } = this.shown();
    return new EditHistory(current, replaced);
  }

  /** Every change of a correction is written here, so that none can lose an album's or artist's id. The new ids are
   *  recorded too, because an edit on another computer may replace them without ever having seen them. */
  async #write(outcomes: readonly Outcome[], at: WallClock, first: readonly Change[] = []): Promise<Edited> {
    const origins = outcomes.map(({ song, field, record }) => ({
      song,
      field,
      at,
      ...(record ?? this.shown().current.get(song)?.get(field)),
    }));
    const changes = [...first, ...this.#unrecordedIds(origins), ...this.#history.changesFor(outcomes, at)];
    const acknowledged = await this.writer.write(onePerKey(changes));

    await this.writer.settled();
    await this.writer.settledRecordings();
    const newIds = this.#unrecordedIds(origins);
    if (newIds.length > 0) await this.writer.note(onePerKey(newIds));
    return { editedAtMs: at, acknowledged };
  }

  #unrecordedIds(origins: readonly (Corrected & CorrectionOrigin)[]): Change[] {
    const { recordings } = this.writer;
    return origins.flatMap((origin) => {
      const { song, field, madeFor = song } = origin;
      const track = recordings.playable(recordings.correctedTrack(song, origin));
      const known = this.shown().formerIds.get(song);
      return (track ? idsAtRisk(track, field) : []).flatMap(({ role, id, position }) => {
        const key = FORMER_ID_KEY.of({ song, role, id });
        if (known?.get(key)?.position === position) return [];
        return { key, value: FORMER_ID.encode({ position, madeFor, rest: [] }) };
      });
    });
  }

  /** Replaces the splits and merges of some tracks, whoever made them. @param songs all their encodings */
  group(
    who: NamedProfile,
    field: GroupingField,
    songs: readonly (readonly [SongId, value: string | undefined])[],
  ): Promise<Acknowledgement> {
    if (songs.some(([, value = '']) => value.length > TAG_CHARACTERS_MAX))
      throw new PeerError('TOO_LARGE', 'the names are too long to merge; shorten them first');
    return this.#inTurn(async (recordings, at) => {
      // Replaced files lose their own records, so that they follow the existing ones.
      const outcomes: Outcome[] = songs.flatMap(([song]) =>
        this.within(recordings.correctionScope(song))
          .filter((one) => one.field === field && recordings.correctedTrack(one.song, one) === recordings.trackOf(song))
          .map((one) => ({ song: one.song, field, record: undefined })),
      );
      for (const [song, value] of songs) {
        const { id, madeFor = id } = recordings.correctionTarget(song);
        if (value !== undefined)
          outcomes.push({ song: id, field, record: { value, by: who.profile, at, madeFor, rest: [] } });
      }
      return (await this.#write(outcomes, at, this.writer.introduce(who))).acknowledged;
    });
  }

  /** Takes back this person's corrections of some tracks, in all their encodings. Other people's corrections stay, and
   *  those that this person had replaced return.
   *  @returns how many there were
   *  @throws PeerError NOT_FOUND when there was none */
  undo({ profile }: NamedProfile, songs: readonly SongId[]): Promise<Edited & { readonly undone: number }> {
    return this.#inTurn(async (recordings, at) => {
      const all = songs.flatMap((song) => this.#editsToUndo(song, recordings));
      const own = all.filter(({ by }) => by === profile);
      if (own.length === 0) {
        const others = [...new Set(all.map(({ by }) => by))].join(', ');
        throw new PeerError(
          'NOT_FOUND',
          others === ''
            ? 'there are no edits to undo'
            : `${profile} has no edits to undo here; the edits are by ${others}`,
        );
      }

      const edits = new Map([...own, ...this.#sameAlbumArtistEdits(own)].map((one) => [CORRECTION_KEY.of(one), one]));
      const outcomes = Array.from(edits.values(), (edit) => this.#history.withoutEditsBy(profile, edit));
      return { ...(await this.#write(outcomes, at)), undone: edits.size };
    });
  }

  /** Takes back one edit or undo by this person, apart from the fields that were edited since.
   *  @throws PeerError NOT_FOUND when nothing of it is left */
  revert({ profile }: NamedProfile, editedAtMs: WallClock): Promise<Edited> {
    return this.#inTurn((_, at) => {
      const outcomes = this.#history.before(profile, editedAtMs).filter(isEdit);
      if (outcomes.length === 0) throw new PeerError('NOT_FOUND', 'these songs have been edited again since');
      return this.#write(outcomes, at);
    });
  }

  /** An album artist is taken back from all songs that got it together, or the album would split. */
  #sameAlbumArtistEdits(edits: readonly (Corrected & Stamped)[]): (Corrected & Stamped)[] {
    const actionOf = ({ by, at }: Stamped): string => `${by} ${at}`;
    const actions = new Set(edits.filter(({ field }) => field === 'albumArtist').map(actionOf));
    const { recordings } = this.writer;
    const albums = new Set(
      edits.map((edit) => recordings.playable(recordings.correctedTrack(edit.song, edit))?.album?.of),
    );
    return [...(actions.size > 0 ? albums : [])]
      .flatMap((album) => [...(album?.songs ?? [])].flatMap(({ id }) => this.within(recordings.correctionScope(id))))
      .filter((edit) => edit.field === 'albumArtist' && actions.has(actionOf(edit)));
  }

  /** The parts of a book may share an earlier edit. It only goes once a part has no edit of its own to undo. */
  #editsToUndo(song: SongId, recordings: SongRelations): (Corrected & Stamped)[] {
    const edits = this.within(recordings.correctionScope(song)).filter(isEdit);
    const own = recordings.hasLookAlikes(song) ? edits.filter((edit) => edit.song === edit.madeFor) : [];
    return own.length > 0 ? own : edits;
  }
}

const moveAuthor: Move = (operation, to) => withField(operation, BASIC_CORRECTION, 'by', to.credit);

export const corrections = defineKind({
  registers: {
    correction: defineRegister<Shown, Corrected>({
      parts: CORRECTION_KEY.parse,
      move: moveAuthor,
      put: ({ current }, { song, field }, winners) => {
        const latest = newest(winners, (value) => decodeCorrection(field, value));
        setWithin(current, song, field, latest && { ...latest.record, lamport: latest.lamport });
      },
      facts: (value, { field }) => {
        const { value: now, by, at } = decodeCorrection(field, value);
        return { at, profile: by, value: now };
      },
      sentence: {
        needs: ['song', 'field'],
        words: async ({ song = '', field = '', profile = '' }, { event: { value }, deleted, names }) => {
          const title = await names.song(song);
          if (deleted) return `undid the edit to the ${nameOf(field)} of ${title}`;
          return `${profile} edited the ${nameOf(field)} of ${title}${field === 'cover' ? '' : `: ${String(value)}`}`;
        },
      },
    }),
    'replaced-edit': defineRegister<Shown, Replaced>({
      parts: REPLACED_KEY.parse,
      move: moveAuthor,
      put: ({ replaced }, { song, field, atMs }, winners) => {
        const latest = newest(winners, (value) => decodeCorrection(field, value));
        setWithin(replaced, CORRECTION_KEY.of({ song, field }), Number(atMs), latest?.record);
      },
    }),
    renamed: defineRegister<Shown, FormerIdParts>({
      parts: FORMER_ID_KEY.parse,
      move: unchanged,
      put: ({ formerIds }, parts, winners) => {
        const record = newest(winners, FORMER_ID.decode)?.record;
        const former = record && { ...parts, position: record.position, madeFor: record.madeFor };
        setWithin(formerIds, parts.song, FORMER_ID_KEY.of(parts), former);
      },
    }),
  },
  empty: (): Shown => ({ current: new Map(), replaced: new Map(), formerIds: new Map() }),
  actions: (writer, shown) => new CorrectionsOfPeople(writer, shown),
});
