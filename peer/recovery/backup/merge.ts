// Merges a backup: adds whatever the library lacks, and changes nothing that it has. Merging twice therefore does
// nothing more, and an interrupted merge can be repeated.
import type { AddedJson, MergedJson } from '../../../lib/api/recovery.ts';
import type { SongId } from '../../../lib/ids.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Change } from '../../replication/transaction.ts';
import { bookmarkKey, encodeBookmark } from '../../user-data/bookmark.ts';
import { piecesOf } from '../../user-data/base/chosen-cover.ts';
import { correctionKey, encodeCorrection } from '../../user-data/correction.ts';
import { encodeMark, markKey } from '../../user-data/marks.ts';
import { encodePlay, playKey } from '../../user-data/play.ts';
import type { CalledSong } from '../../user-data/playlists/playlist-records.ts';
import { encodeProfile, type Profile, profileKey, profileNamed } from '../../user-data/base/profile.ts';
import type { People } from '../../user-data/user-data.ts';
import { type BackupFile, decodeBackup } from './file.ts';
import { type MergeContext, mergePlaylist } from './merge-playlist.ts';
import {
  type BackupRecord,
  type EditRecord,
  MARK_KINDS,
  type MarkRecord,
  type ProfileRecord,
  type SongRecord,
} from './records.ts';

const CHANGES_PER_WRITE = 2_000;
const COUNTERS = { like: 'likes', rating: 'ratings', hidden: 'hidden', play: 'plays', skip: 'skips' } as const;

export interface MergeOptions {
  readonly people: People;
  readonly library: Library;
  readonly write: (changes: readonly Change[]) => Promise<Acknowledgement>;
  /** Finds songs by their tags. */
  readonly match: (songs: readonly CalledSong[]) => Promise<readonly (SongId | undefined)[]>;
}

export class Merge {
  readonly added: { -readonly [Name in keyof AddedJson]: number } = {
    playlists: 0,
    playlistSongs: 0,
    likes: 0,
    ratings: 0,
    hidden: 0,
    plays: 0,
    skips: 0,
    bookmarks: 0,
    edits: 0,
    settings: 0,
  };
  acknowledged: Acknowledgement | null = null;
  readonly #context: MergeContext & Pick<MergeOptions, 'write'>;
  readonly #pending = new Map<string, Change>();
  readonly #hidden = new Map<Profile, ReadonlySet<string>>();
  #lastSong: SongId | undefined;

  constructor(context: MergeContext & Pick<MergeOptions, 'write'>) {
    this.#context = context;
  }

  async add(record: BackupRecord): Promise<void> {
    const song = 'song' in record ? record.song : undefined;
    // The records of one song are compared with the same state, so that two plays with the same time both count.
    if (this.#pending.size >= CHANGES_PER_WRITE && (song === undefined || song !== this.#lastSong)) await this.flush();
    this.#lastSong = song;
    for (const change of await this.#changesFor(record)) this.#pending.set(change.key, change);
  }

  async flush(): Promise<void> {
    if (this.#pending.size === 0) return;
    const changes = [...this.#pending.values()];
    this.#pending.clear();
    const acknowledged = await this.#context.write(changes);
    if (this.acknowledged !== 'local only') this.acknowledged = acknowledged;
    await this.#context.people.settled();
  }

  async #changesFor(record: BackupRecord): Promise<readonly Change[]> {
    const { people, idOf } = this.#context;
    switch (record.type) {
      case 'song':
        return [];
      case 'profile':
        return this.#profile(record);
      case 'playlist': {
        // A new playlist's register names the logical time at which it is written.
        await this.flush();
        const { changes, isNew, songs } = mergePlaylist(record, this.#context);
        this.added.playlists += Number(isNew);
        this.added.playlistSongs += songs;
        return changes;
      }
      case 'like':
      case 'rating':
      case 'hidden':
        return this.#mark(record);
      case 'lateLike':
        return people.lateLikes.changesFor(record.profile, [{ song: record.tags, at: record.atMs }]);
      case 'play':
      case 'skip': {
        const listening = { profile: record.profile, song: idOf(record.song) };
        if (people.plays.isKnown(record.type, listening, record.atMs)) return [];
        this.added[COUNTERS[record.type]] += 1;
        return [{ key: playKey(listening, record.id, record.type), value: encodePlay({ ...record, at: record.atMs }) }];
      }
      case 'bookmark': {
        const { profile, createdAtMs: createdAt, changedAtMs: changedAt } = record;
        const song = idOf(record.song);
        if (people.bookmarks.positionOf(profile, song) !== undefined) return [];
        this.added.bookmarks += 1;
        const value = encodeBookmark({ ...record, createdAt, changedAt, rest: [] });
        return [{ key: bookmarkKey({ profile, song }), value }];
      }
      case 'cover': {
        const { cover, changes } = piecesOf(Buffer.from(record.base64, 'base64'));
        return (await people.corrections.cover(cover)) ? [] : changes;
      }
      case 'edit':
        return this.#edit(record);
    }
  }

  /** A backup can only make somebody's listening more private. */
  async #profile({ name, privateListening, usedForRecommendations }: ProfileRecord): Promise<readonly Change[]> {
    const { plays, privacy, profiles } = this.#context.people;
    const who = profileNamed(name);
    if (privateListening && !privacy.isListeningPrivate(who.profile)) {
      this.acknowledged = await privacy.setListeningPrivate(who, true);
      this.added.settings += 1;
    }
    if (!usedForRecommendations && plays.historyOf(who.profile).counts) {
      this.acknowledged = await plays.setCounts(who, false);
      this.added.settings += 1;
    }
    const exists = profiles.all().some(({ profile }) => profile === who.profile);
    return exists ? [] : [{ key: profileKey(who.profile), value: encodeProfile(name) }];
  }

  #mark(record: MarkRecord): readonly Change[] {
    const { type, profile, what, name, value } = record;
    const id = what === 'song' ? this.#context.idOf(record.id as SongId) : record.id;
    if (this.#isMarked({ ...record, id })) return [];
    const key = markKey(MARK_KINDS[type], { profile, what, id });
    if (!this.#pending.has(key)) this.added[COUNTERS[type]] += 1;
    return [{ key, value: encodeMark({ number: value, rest: what === 'song' && type !== 'hidden' ? [] : [name] }) }];
  }

  #isMarked({ type, profile, what, id }: MarkRecord): boolean {
    const { people, library } = this.#context;
    if (type === 'like') return people.stars.at(profile, id) !== undefined;
    if (type === 'rating') return people.ratings.ratingOf(profile, id) !== undefined;
    const hidden = this.#hidden.get(profile) ?? new Set(people.hidden.of(profile).map((thing) => thing.id));
    this.#hidden.set(profile, hidden);
    return what === 'album' || hidden.has(what === 'song' ? library.recordings.idOf(id as SongId) : id);
  }

  #edit({ song: backedUp, field, value, profile: by, atMs: at, track }: EditRecord): readonly Change[] {
    const { people, library, idOf } = this.#context;
    const { id: song, madeFor } =
      idOf(backedUp) === backedUp
        ? { id: backedUp, madeFor: track }
        : library.recordings.correctionTarget(idOf(backedUp));
    if (people.corrections.all().get(song)?.has(field) || library.correctionOf(song)?.[field] !== undefined) return [];
    this.added.edits += 1;
    return [{ key: correctionKey({ song, field }), value: encodeCorrection({ value, by, at, madeFor, rest: [] }) }];
  }
}

/** @throws PeerError BAD_FILE before anything is written, DISK_FULL */
export async function mergeBackup(file: BackupFile, options: MergeOptions): Promise<MergedJson> {
  const { people, library, match } = options;
  const strangers: SongRecord[] = [];
  let [createdAtMs, hasPrivateData] = [0, false];
  for await (const record of decodeBackup(file)) {
    if (record.type === 'header') createdAtMs = record.createdAtMs;
    if (record.type === 'song' && !library.entry(record.id)) strangers.push(record);
    if (record.type === 'profile') hasPrivateData ||= record.privateListening;
    if (record.type === 'playlist') hasPrivateData ||= record.visibility === 'private';
  }

  // A song keeps its id as long as its audio is the same. Other encodings are found by their tags.
  const matches = strangers.length > 0 ? await match(strangers) : [];
  const ids = new Map<SongId, SongId>();
  const unknown = new Map<SongId, CalledSong>();
  for (const [i, song] of strangers.entries()) {
    if (matches[i]) ids.set(song.id, library.recordings.idToStore(matches[i]));
    else unknown.set(song.id, song);
  }

  const merge = new Merge({ ...options, unknown, idOf: (song) => ids.get(song) ?? song });
  for await (const record of decodeBackup(file)) if (record.type !== 'header') await merge.add(record);
  await merge.flush();
  const exposed = hasPrivateData && people.accounts.all().length === 0;
  return { createdAtMs, added: merge.added, unknownSongs: unknown.size, exposed, acknowledged: merge.acknowledged };
}
