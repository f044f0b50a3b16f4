// Collects the user data for a backup. Each kind is listed here by name, so accounts, passwords, logins and party links
// can never end up in one.
import type { SongId } from '../../../lib/ids.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import { decodeMark, parseMarkKey } from '../../user-data/marks.ts';
import { isDeleted, newest, type Winners } from '../../user-data/base/merge.ts';
import { decodePlay, parsePlayKey } from '../../user-data/play.ts';
import { adderOf, calledSongOf, pickedTrackOf } from '../../user-data/playlists/playlist-records.ts';
import type { People } from '../../user-data/user-data.ts';
import { type BackupRecord, MARK_KINDS, type MarkRecord, type SongRecord } from './records.ts';

export interface UserData {
  readonly people: People;
  readonly store: Pick<OperationStore, 'registers'>;
  readonly library: Library;
}

/** The values that all computers have written under each key of a kind. */
async function* byKey(store: UserData['store'], kind: string): AsyncGenerator<readonly [string, Winners]> {
  const winners: Operation[] = [];
  for await (const operations of store.registers(`${kind}/`)) {
    for (const operation of operations) {
      if (winners[0] && winners[0].key !== operation.key) yield [winners[0].key, winners.splice(0)];
      winners.push(operation);
    }
  }
  if (winners[0]) yield [winners[0].key, winners];
}

function* profiles({ people }: UserData): Generator<BackupRecord> {
  for (const { profile, name } of people.profiles.all()) {
    const privateListening = people.privacy.isListeningPrivate(profile);
    yield { type: 'profile', name, privateListening, usedForRecommendations: people.plays.historyOf(profile).counts };
  }
}

async function* playlists({ people }: UserData): AsyncGenerator<BackupRecord> {
  for (const { id, profile, name, createdAt, visibility, comment, cover, rules } of people.playlists.all()) {
    const items = people.playlists.items(id).map((item) => ({
      id: item.id,
      song: item.song,
      position: item.position,
      addedAtMs: item.addedAt,
      addedBy: adderOf(item),
      track: pickedTrackOf(item),
      tags: calledSongOf(item),
    }));
    const picture = cover === '' ? null : await people.corrections.cover(cover);
    if (picture) yield { type: 'cover', base64: Buffer.from(picture).toString('base64') };
    yield {
      type: 'playlist',
      id,
      profile,
      name,
      createdAtMs: createdAt,
      visibility,
      comment,
      cover: picture ? cover : '',
      rules: rules as object | null,
      items,
    };
  }
}

/** The oldest first, because lists of likes are in the order in which they were written. */
async function* marks(type: MarkRecord['type'], { people, store }: UserData): AsyncGenerator<BackupRecord> {
  const all: { readonly record: MarkRecord; readonly lamport: number }[] = [];
  for await (const [key, winners] of byKey(store, MARK_KINDS[type])) {
    const [marked, mark] = [parseMarkKey(MARK_KINDS[type], key), newest(winners, decodeMark)];
    if (!marked || !mark) continue;
    const {
      number: value,
      rest: [name],
    } = mark.record;
    // A recording may have outdated ratings under its other IDs.
    if (type === 'rating' && people.ratings.ratingOf(marked.profile, marked.id) !== value) continue;
    all.push({ record: { type, ...marked, name: typeof name === 'string' ? name : '', value }, lamport: mark.lamport });
  }
  for (const { record } of all.sort((a, b) => a.lamport - b.lamport)) yield record;
}

function* lateLikes({ people }: UserData): Generator<BackupRecord> {
  for (const { profile, song, at } of people.lateLikes.waiting())
    yield { type: 'lateLike', profile, tags: song, atMs: at };
}

async function* plays(type: 'play' | 'skip', { people, store }: UserData): AsyncGenerator<BackupRecord> {
  for await (const [key, winners] of byKey(store, type)) {
    const [parts, play] = [
      parsePlayKey(key, type),
      isDeleted(winners) ? undefined : newest(winners, decodePlay)?.record,
    ];
    if (parts && play && play.at > 0 && !winners.some((winner) => people.plays.isCleared(winner)))
      yield {
        type,
        profile: parts.profile,
        song: parts.song,
        id: parts.play,
        atMs: play.at,
        listenedMs: play.listenedMs,
      };
  }
}

/** The oldest first, because an audiobook continues in the chapter whose bookmark was written last. */
function* bookmarks({ people }: UserData): Generator<BackupRecord> {
  for (const { profile } of people.profiles.all()) {
    for (const { song, positionMs, comment, createdAt, changedAt } of people.bookmarks.of(profile).toReversed()) {
      const times = { createdAtMs: createdAt, changedAtMs: changedAt };
      yield { type: 'bookmark', profile, song: people.recordings().idToStore(song), positionMs, comment, ...times };
    }
  }
}

async function* edits({ people: { corrections } }: UserData): AsyncGenerator<BackupRecord> {
  const all = [...corrections.all()].flatMap(([song, fields]) =>
    [...fields].map(([field, edit]) => ({ song, field, ...edit })),
  );
  for (const id of new Set(all.flatMap(({ field, value }) => (field === 'cover' ? String(value) : [])))) {
    const picture = await corrections.cover(id);
    if (picture) yield { type: 'cover', base64: Buffer.from(picture).toString('base64') };
  }
  for (const { song, field, value, by, at, madeFor } of all.sort((a, b) => a.lamport - b.lamport))
    yield { type: 'edit', song, field, value, profile: by, atMs: at, track: madeFor };
}

function songsIn(record: BackupRecord): readonly SongId[] {
  if (record.type === 'playlist') return record.items.map(({ song }) => song);
  if ('what' in record) return record.what === 'song' ? [record.id as SongId] : [];
  return 'song' in record ? [record.song] : [];
}

function songRecord(id: SongId, library: Library): SongRecord | undefined {
  const song = library.song(id) ?? library.entry(id);
  return (
    song && {
      type: 'song',
      id,
      title: song.title,
      artist: song.credit.text,
      album: song.albumTags.name,
      durationMs: song.durationMs,
    }
  );
}

/** Profiles come first, so that private listening is private before it is restored. */
export async function* exportUserData(data: UserData): AsyncGenerator<BackupRecord> {
  const songs = new Set<SongId>();
  const parts = [
    profiles(data),
    playlists(data),
    ...(['like', 'rating', 'hidden'] as const).map((type) => marks(type, data)),
    lateLikes(data),
    edits(data),
    plays('play', data),
    plays('skip', data),
    bookmarks(data),
  ];
  for (const part of parts) {
    for await (const record of part) {
      for (const song of songsIn(record)) songs.add(song);
      yield record;
    }
  }
  for (const id of songs) {
    const record = songRecord(id, data.library);
    if (record) yield record;
  }
}
