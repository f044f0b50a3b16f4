// Copies as the web address serves them.
import { setTimeout as pause } from 'node:timers/promises';
import type { LeavingJson, PinJson, PinnedJson, SafeJson, SettingJson, ShortfallJson, UnreadableJson } from '../../lib/api/copies.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import { PeerError } from '../../lib/errors.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { Clock } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { playersOf } from '../../storage/library/earlier-files.ts';
import { type Holders, isStoredOn } from '../../storage/library/song-view.ts';
import type { Members } from '../members/members.ts';
import type { DepartureCheck } from '../verification/departure-check.ts';
import type { Copies, Doubts } from './copies.ts';
import { reliableHolders } from './holders/reliable.ts';
import type { Roll, RollCall } from './holders/roll-call.ts';
import type { OtherStores } from './protection/other-stores.ts';
import { checkingComputers, offlineAmong, onlyUnsafeCounts, protectionReport, type ReportOptions, withDates, withOffline } from './protection/report.ts';
import { isProtected, withoutMountsOf } from './protection/rule.ts';
import type { Counted } from './survey.ts';
import { unreadableOf } from './holders/unreadable-json.ts';

/** The status doesn't wait longer for other computers to report their space. */
const SPACE_WAIT_MS = 300;

export interface CopiesApiOptions extends ReportOptions {
  readonly clock: Pick<Clock, 'wall'>;
  readonly otherStores: OtherStores;
  readonly copies: Copies;
  readonly rollCall: Pick<RollCall, 'ask'>;
  readonly departureCheck: DepartureCheck;
  readonly catalog: Pick<Catalog, 'settled' | 'current' | 'encoding' | 'holderCounts' | 'isForgotten' | 'leaves' | 'library' | 'recordings'>;
  readonly members: Pick<Members, 'isOnline' | 'knows' | 'nameOf' | 'online'>;
  /** Are the music folders of this machine still being read? Until then not all that it has is known. */
  readonly scanning: () => boolean;
  readonly onChange: () => void;
}

export class CopiesApi {
  readonly #options: CopiesApiOptions;

  constructor(options: CopiesApiOptions) {
    this.#options = options;
  }

  /** @param counting whether to count where something has changed; else the last count is told. @returns null before the first one is over */
  async counted({ counting }: { readonly counting: boolean }): Promise<NonNullable<StatusJson['copies']> | null> {
    const { copies } = this.#options;
    // A catalog that can't be read is reported elsewhere.
    const diskCounted = this.#options.otherStores.count().catch(() => undefined);
    if (counting) {
      const counted = await copies.counted();
      await Promise.race([Promise.all([copies.space.update(), diskCounted]), pause(SPACE_WAIT_MS, undefined, { ref: false })]);
      return counted ? { ...this.#toJson(counted), shortfall: this.#shortfall, unreadable: this.#unreadable, elsewhere: this.#elsewhere } : null;
    }
    const last = copies.lastCounted;
    return last ? { ...this.#toJson(last), shortfall: this.#shortfall, unreadable: this.#unreadable, elsewhere: this.#elsewhere, ageMs: 0 } : null;
  }

  /** @param peer to ask also which songs only this peer has. Throws NOT_FOUND. */
  async safe(peer?: PeerId): Promise<SafeJson> {
    const { self, copies, members, rollCall } = this.#options;
    if (peer !== undefined && !members.knows(peer)) throw new PeerError('NOT_FOUND', 'there is no known computer with that ID');
    // The answer may be that a computer can be switched off, so the others have to show that they and their disks are there.
    const others = peer === undefined ? [] : [self, ...members.online()].filter((other) => other !== peer);
    const [missing, roll] = await Promise.all([copies.foldersMissing(), rollCall.ask(others)]);
    await this.#options.otherStores.count();
    const counted = { ...this.#toJson(await copies.countedNow()), shortfall: await this.shortfall(), scanning: this.#options.scanning(), foldersMissing: this.#named(missing) };
    const unreadable = this.#unreadable;
    if (peer === undefined) return { ...counted, unreadable, elsewhere: this.#elsewhere, vanishing: null };
    // Until a computer has said which files are affected, none of its originals is relied on.
    const unknown = missing.filter((other) => !unreadable.some(({ id, folders }) => id === other && folders > 0));
    const doubts = { ...roll, missing: new Set(unknown) };
    const { total, bytes, songs } = await copies.vanishingWith(peer, doubts);
    const loss = await this.#lossOf(peer, doubts);
    return { ...counted, unreadable, elsewhere: this.#elsewhere, vanishing: { total, bytes, songs: [...songs], ...loss, scanning: (await copies.isScanning(peer)) ?? null } };
  }

  /** Of the songs that would be unavailable without a computer, those that no offline computer has either. */
  async #lossOf(peer: PeerId, doubts: Doubts & Roll): Promise<Pick<NonNullable<SafeJson['vanishing']>, 'alsoOn' | 'lost'>> {
    const { copies, catalog, places, otherStores } = this.#options;
    const report = withOffline(doubts.silent, this.#options, this.#options.clock.wall());
    const vanishes = (holders: Holders): boolean => isStoredOn(holders, peer) && !copies.isAvailableWithout(peer, holders, doubts);
    const keepersOf = (holders: Holders): PeerId[] => offlineAmong(playersOf(reliableHolders(withoutMountsOf(peer, holders, places.recent), places.recent)), report).filter((other) => other !== peer);
    const isLost = (holders: Holders): boolean => vanishes(holders) && keepersOf(holders).length === 0;
    const { total, bytes, songs } = await copies.survey.only(peer, (holders) => !isLost(holders));
    const alone = { ...places.recent, includes: (other: PeerId) => other === peer };
    const onSecondDisk = await copies.survey.count((holders) => isLost(holders) && isProtected(holders, alone));
    const backedUp = [...(catalog.holderCounts ?? [])]
      .filter(([holders]) => isLost(holders) && !isProtected(holders, alone))
      .reduce((sum, [holders, count]) => sum + Math.min(count, otherStores.protectedAmong(holders)), onSecondDisk);
    const keepers = [...(catalog.holderCounts ?? [])].flatMap(([holders]) => (vanishes(holders) ? keepersOf(holders) : []));
    const lost = { total, bytes, songs: [...songs], onSecondDisk, backedUp };
    return { lost, alsoOn: withDates(keepers, report) };
  }

  #toJson(counted: Counted): NonNullable<StatusJson['copies']> {
    const unsafe = onlyUnsafeCounts(this.#options);
    const machines = [...counted.machines].map(([id, held]) => ({ id, ...held, onlyUnsafe: unsafe.get(id) ?? 0 }));
    return { ...toJson(this.#options.copies.wanted, counted), machines, ...protectionReport(this.#options) };
  }

  /** Null if the computers that are online have enough space for all copies. */
  async shortfall(): Promise<ShortfallJson | null> {
    await this.#options.copies.space.update();
    return this.#shortfall;
  }

  get #elsewhere(): NonNullable<SafeJson['elsewhere']> {
    const { copies, members } = this.#options;
    return copies.elsewhere.map(({ id, link }) => ({ id, name: members.nameOf(id), link }));
  }

  get #unreadable(): UnreadableJson[] {
    return unreadableOf(this.#options.catalog, this.#options.members.nameOf);
  }

  get #shortfall(): ShortfallJson | null {
    const { copies, members } = this.#options;
    const { shortfall } = copies.space;
    return shortfall ? { ...shortfall, computers: shortfall.computers.map((each) => ({ ...each, name: members.nameOf(each.id) })) } : null;
  }

  /** Pinned songs in order of title. */
  async pins(): Promise<readonly PinJson[]> {
    const { copies, catalog } = this.#options;
    const library = await catalog.library();
    const pins: PinJson[] = [];
    for (const [songId, payload] of copies.pins.all) {
      const song = await catalog.encoding(songId);
      const { title = '', artist = '' } = song?.shown.description.tags ?? library.recordings.missing(songId) ?? {};
      const entries = library.entriesOf(songId);
      const tracks = [...new Set(entries.map((entry) => library.recordings.trackOf(entry.id)))];
      // The image of a cue sheet often has no tags of its own, so it goes by the name of its album.
      const album = library.cueTracksOf(songId)[0]?.album?.of;
      pins.push({ songId, tracks, title: album?.name ?? title, artist: album?.facts.artist ?? artist, state: copies.pins.stateOf(song, payload), reason: copies.pins.reasonOf(song, payload) ?? null });
    }
    return pins.sort((a, b) => a.title.localeCompare(b.title) || (a.songId < b.songId ? -1 : 1));
  }

  /** Throws NOT_FOUND, TOO_LARGE. */
  async pin(id: SongId, pinned: boolean): Promise<PinnedJson> {
    const { copies, catalog } = this.#options;
    await catalog.settled();
    // Pins keep whole files, so a track of a cue sheet pins its image.
    const audio = (!pinned && copies.pins.all.has(id) ? id : catalog.recordings.playable(id)?.audio) ?? id;
    const song = await catalog.encoding(audio);
    if (!pinned) {
      if (!(await copies.pins.unpin(audio))) throw new PeerError('NOT_FOUND', "this computer wasn't asked to keep a copy of this song");
      return { pinned: false, state: null };
    }
    if (!song) throw new PeerError('NOT_FOUND', 'there is no such song');
    const state = await copies.pins.pin(song);
    return { pinned: copies.pins.all.has(audio), state };
  }

  async leaving(): Promise<LeavingJson> {
    const { copies } = this.#options;
    // Checked before counting, because a scan that ends meanwhile may have found songs that the count missed.
    const wasScanning = this.#options.scanning();
    const { only: { total, bytes, songs }, isOnlyHere, foldersMissing, keepersOf, ...rest } = await copies.leaving();
    const facts = { ...rest, backedUp: total > 0 ? Math.min(total, await this.#backedUp(isOnlyHere)) : 0 };
    const progress = facts.leaving ? await this.#options.departureCheck.update(keepersOf) : undefined;
    const checking = checkingComputers(this.#options).filter(({ id }) => id !== this.#options.self);
    const leaving = { ...facts, foldersMissing: this.#named(foldersMissing), checking, total, bytes, songs: [...songs], scanning: wasScanning || this.#options.scanning() };
    if (!progress) return leaving;
    const { unsettled, ...verification } = progress;
    // Unverified songs count as unconfirmed, so that scripts that don't know `verification` wait for them too.
    return { ...leaving, unconfirmed: Math.max(facts.unconfirmed, unsettled - total), verification };
  }

  async #backedUp(isOnlyHere: (holders: Holders) => boolean): Promise<number> {
    const { catalog, otherStores } = this.#options;
    await otherStores.count();
    return [...(catalog.holderCounts ?? [])]
      .filter(([holders]) => isOnlyHere(holders))
      .reduce((sum, [holders]) => sum + otherStores.backedUpAmong(holders), 0);
  }

  #named(peers: readonly PeerId[]): LeavingJson['foldersMissing'] {
    return peers.map((id) => ({ id, name: this.#options.members.nameOf(id) }));
  }

  async setLeaving(leaving: boolean): Promise<LeavingJson> {
    const { copies, departureCheck } = this.#options;
    await copies.setLeaving(leaving);
    if (leaving) departureCheck.begin();
    else departureCheck.cancel();
    return this.leaving();
  }

  /** @param copies number of machines that should hold each song */
  async setCopies(machines: number): Promise<SettingJson> {
    const { copies } = this.#options;
    const acknowledged = await copies.setWanted(machines);
    this.#options.onChange();
    return { copies: machines, acknowledged };
  }
}

const toJson = (wanted: number, { songs, toDo, missing }: Counted): NonNullable<StatusJson['copies']> => ({
  wanted,
  songs: Object.fromEntries([...songs].sort(([a], [b]) => a - b).map(([machines, count]) => [String(machines), count])),
  toDo,
  missing,
});
