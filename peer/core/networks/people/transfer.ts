// Decides for each operation whether it goes to another network, and under whose profile. The rule follows from the
// declaration of its kind (lib/user-data/kinds.ts). Each register's own `move` rewrites its values.
import type { PlaylistId, SongId } from '../../../../lib/ids.ts';
import { kindOf } from '../../../../lib/protocol/kinds.ts';
import type { Operation } from '../../../../lib/protocol/operation.ts';
import { declarationOf, type KindWith, registersWhere } from '../../../../lib/user-data/kinds.ts';
import { type Destination, subjectOf } from '../../../user-data/base/move.ts';
import { PARTY, parseProfilePart, type Profile, profilePart } from '../../../user-data/base/profile.ts';
import { CORRECTION_KEY } from '../../../user-data/correction-records.ts';
import { FORMER_ID_KEY } from '../../../user-data/former-id-records.ts';
import { clearingOf, DEFAULT_HISTORY, HISTORY } from '../../../user-data/history.ts';
import { REGISTERS } from '../../../user-data/kinds.ts';
import { LOOKUP_SWITCH_KEY } from '../../../user-data/lookup.ts';
import { despiteClearing, PLAY_KEY, SKIP_KEY } from '../../../user-data/play-records.ts';
import type { People } from '../../../user-data/user-data.ts';
import type { Exposed } from '../../settings/pending-migrations.ts';
import type { Arrival } from './arrivals.ts';
import { type NewIds, newPlaylistIds } from './playlist-ids.ts';
import { ownerOf, type PrivateData, privateDataOf } from '../../../user-data/private-data.ts';
import type { NetworkData } from './stored-people.ts';
import { isPrivacySetting, type PrivacySettings, privacySettingsIn } from './strictest.ts';

export interface TransferOptions {
  readonly source: NetworkData;
  /** The people whose private data is copied. */
  readonly exposed: Exposed;
  /** Set if the data goes to another household. */
  readonly household?: {
    readonly people: People;
    readonly arrivals: readonly Arrival[];
    readonly only: Profile | undefined;
  };
}

type Rule = (operation: Operation) => Operation | undefined;

/** The registers that may mention a private playlist, and so stay behind with it. */
const NAMING_PLAYLISTS: ReadonlySet<string> = new Set(
  registersWhere((kind) => 'staysWithPrivatePlaylists' in kind && kind.staysWithPrivatePlaylists),
);

const withSubject = (operation: Operation, subject: string): Operation => ({
  ...operation,
  key: operation.key.split('/').with(1, subject).join('/'),
});
const isPlay = ({ key }: Operation): boolean => key.startsWith('play/') || key.startsWith('skip/');

export class Transfer {
  readonly #options: TransferOptions;
  readonly #people: People;
  readonly #private: PrivateData;
  readonly #settings: PrivacySettings;
  readonly #arrivals: ReadonlyMap<Profile | undefined, Arrival>;
  readonly #newIds: NewIds | undefined;
  readonly #destination: Destination;
  /** The keys of the plays and skips that were cleared from their histories, which stay behind. */
  readonly #clearedPlays = new Set<string>();
  /** The pictures that go along, because a playlist or a correction that goes along has them as its cover. */
  readonly #usedPictures = new Set<unknown>();
  /** Whether everyone's data goes along under the same profiles. */
  readonly #isUnchanged: boolean;

  private constructor(options: TransferOptions, settings: PrivacySettings) {
    const { arrivals = [], only, people: target } = options.household ?? {};
    this.#options = options;
    this.#people = options.source.people;
    this.#private = privateDataOf(this.#people);
    this.#settings = settings;
    this.#arrivals = new Map(arrivals.map((arrival) => [arrival.from.profile, arrival]));

    this.#newIds =
      target && newPlaylistIds({ source: this.#people, target, newProfile: (profile) => this.#newProfile(profile) });
    this.#destination = this.#describeDestination();
    this.#isUnchanged =
      only === undefined &&
      [...this.#private.owners].every((owner) => this.#exposes(owner)) &&
      arrivals.every(({ from, to }) => from.profile === to.profile);

    const { shown, corrections } = this.#people;
    for (const [id, { text }] of shown.playlists.cover) if (this.takesPlaylist(id)) this.#usedPictures.add(text);
    for (const cover of corrections.covers()) if (this.takesPerson(cover.by)) this.#usedPictures.add(cover.value);
  }

  static async prepare(options: TransferOptions): Promise<Transfer> {
    const { people, store } = options.source;
    const transfer = new Transfer(options, await privacySettingsIn(store));
    // Several computers may have recorded one play, which is cleared if any of those records is.
    for (const [profile, { clearedAt }] of people.shown.plays.histories) {
      const wasCleared = clearedAt > 0;
      if (!wasCleared) continue;
      for (const format of [PLAY_KEY, SKIP_KEY]) {
        for await (const plays of store.registers(format.prefix({ profile })))
          for (const play of plays) if (people.plays.isCleared(play)) transfer.#clearedPlays.add(play.key);
      }
    }
    return transfer;
  }

  /** The privacy settings that go along, under their new keys. */
  get settings(): PrivacySettings {
    return new Map(
      [...this.#settings.values()].flatMap((setting) => {
        const winners = setting.winners.flatMap((winner) => this.carry(winner) ?? []);
        return winners[0] ? [[winners[0].key, { ...setting, winners }]] : [];
      }),
    );
  }

  /** Whether this person's data goes along. Data without an owner only does when everyone's does. */
  takesPerson(profile: Profile | undefined): boolean {
    return this.#takesEveryone || profile === this.#options.household?.only;
  }

  get #takesEveryone(): boolean {
    return this.#options.household?.only === undefined;
  }

  takesListening(profile: Profile): boolean {
    return this.takesPerson(profile) && (this.#exposes(profile) || !this.#people.privacy.isListeningPrivate(profile));
  }

  takesPlaylist(id: PlaylistId): boolean {
    const owner = ownerOf(this.#people, id);
    if (!this.takesPerson(owner)) return false;
    if (!this.#private.playlists.has(id)) return true;
    // A playlist that is there already keeps its owner, who must not get someone else's private songs.
    return this.#exposes(owner) && this.#newOwnerOf(id) === (owner && this.#newProfile(owner));
  }

  /** An operation of user data as the other network gets it, or undefined if it stays behind. */
  carry(operation: Operation): Operation | undefined {
    if (isPrivacySetting(operation.key)) return this.#carryPrivacySetting(operation);
    const register = kindOf(operation.key);
    switch (declarationOf(register)?.privacy) {
      case 'listening':
        return this.#carryListening(operation);
      case 'personal':
        return this.#carryPersonal(operation);
      case 'playlist':
        return this.#carryPlaylist(operation);
      case 'public':
        return this.#withValueMoved(
          this.#publicRules[REGISTERS.get(register)?.kind as KindWith<{ privacy: 'public' }>](operation),
        );
      case undefined:
        if (register === 'setting') return this.#onlyWithinHousehold(operation);
        if (register === 'picture') return this.#usedPictures.has(subjectOf(operation)) ? operation : undefined;
        // A newer version wrote this, and it could be anyone's private data.
        return this.#isUnchanged ? operation : undefined;
    }
  }

  readonly #publicRules: Readonly<Record<KindWith<{ privacy: 'public' }>, Rule>> = {
    accounts: () => undefined,
    party: (operation) => this.#onlyWithinHousehold(operation),
    libraryNames: (operation) => this.#onlyWithinHousehold(operation),
    devices: (operation) => (this.#takesEveryone ? operation : undefined),
    stations: (operation) => this.#carryStation(operation),
    links: (operation) => this.#carryLink(operation),
    lookup: (operation) =>
      operation.key !== LOOKUP_SWITCH_KEY && this.#takesEveryone ? operation : this.#onlyWithinHousehold(operation),
    profiles: (operation) => this.#carryIdentity(operation),
    privacy: (operation) => this.#carryIdentity(operation),
    corrections: (operation) => this.#carryCorrection(operation),
  };

  /** Carries the operation to another network of the same household, but never to another household. */
  #onlyWithinHousehold(operation: Operation): Operation | undefined {
    return this.#options.household ? undefined : operation;
  }

  /** Another household only gets the stations that it lacks. */
  #carryStation(operation: Operation): Operation | undefined {
    const theirs = this.#options.household?.people.stations;
    if (!theirs) return operation;
    const station = this.#people.stations.get(subjectOf(operation) as SongId);
    const isNew = station && !theirs.get(station.id) && !theirs.at(station.url);
    return isNew && this.#takesEveryone ? operation : undefined;
  }

  /** A scrobbling link stays behind with its account, and never reaches a household that may have a namesake. */
  #carryLink(operation: Operation): Operation | undefined {
    const link = this.#people.links.get(subjectOf(operation));
    const isCarried = link ? !link.account && this.takesListening(link.profile) : operation.value === null;
    return isCarried ? this.#onlyWithinHousehold(operation) : undefined;
  }

  /** Another household only gets a person's profile registers if their `Arrival` has no `introduction` to replace them,
   *  and never gets their aliases. */
  #carryIdentity(operation: Operation): Operation | undefined {
    const arrival = this.#arrivals.get(parseProfilePart(subjectOf(operation)));
    const isCopied = arrival && arrival.introduction === undefined && kindOf(operation.key) !== 'alias';
    return isCopied ? operation : this.#onlyWithinHousehold(operation);
  }

  /** Another household only gets settings that are stricter than the default, so that the move can neither lift that
   *  household's restrictions nor clear a history there. */
  #carryPrivacySetting(operation: Operation): Operation | undefined {
    if (!this.#options.household) return operation;

    const { key, origin } = operation;
    const setting = this.#settings.get(key);
    const isChosenRestriction = setting?.level && setting.chosenOn === origin;
    if (!isChosenRestriction) return undefined;
    if (kindOf(key) === 'visibility') return this.#carryPlaylist(operation);

    const profile = parseProfilePart(subjectOf(operation));
    if (profile === undefined || !this.takesPerson(profile)) return undefined;
    if (kindOf(key) !== 'history') return this.#underNewProfile(operation, profile);
    const value = HISTORY.encode({ ...this.#newHistoryOf(profile), counts: false });
    return this.#underNewProfile({ ...operation, value }, profile);
  }

  #carryListening(operation: Operation): Operation | undefined {
    const profile = parseProfilePart(subjectOf(operation));
    if (profile === undefined || !this.takesListening(profile) || this.#clearedPlays.has(operation.key))
      return undefined;
    if (profile === PARTY.profile) return this.#onlyWithinHousehold(operation);

    const hidesPlaylists = this.#private.playlistOwners.has(profile) && !this.#exposes(profile);
    if (hidesPlaylists && NAMING_PLAYLISTS.has(kindOf(operation.key))) return undefined;

    const moved = this.#withValueMoved(operation);
    return moved && this.#underNewProfile(moved, profile);
  }

  /** Personal data is carried like listening, unless its owner has private data that isn't exposed. */
  #carryPersonal(operation: Operation): Operation | undefined {
    const profile = parseProfilePart(subjectOf(operation));
    const staysBehind = profile !== undefined && this.#private.owners.has(profile) && !this.#exposes(profile);
    return staysBehind ? undefined : this.#carryListening(operation);
  }

  /** The person may have cleared their history in the other household. This marks an arriving play so that the
   *  clearing, which was not about that play, doesn't hide it.
   *  @param operation a result of `carry` */
  pastClearing(operation: Operation): Operation {
    const profile = isPlay(operation) ? parseProfilePart(subjectOf(operation)) : undefined;
    const history = profile && this.#options.household?.people.plays.historyOf(profile);
    if (!history?.clearedAt) return operation;
    const lamport = Math.max(operation.lamport, (clearingOf(history).position.get(operation.origin) ?? 0) + 1);
    return { ...despiteClearing(operation, history.clearedAt), lamport };
  }

  #carryPlaylist(operation: Operation): Operation | undefined {
    const id = subjectOf(operation) as PlaylistId;
    if (!this.takesPlaylist(id)) return undefined;
    if (!this.#options.household) return operation;
    if (this.#newIds?.get(id) === null) return undefined;
    const moved = this.#withValueMoved(operation);
    return moved && withSubject(moved, this.#newIds?.get(id) ?? id);
  }

  #carryCorrection(operation: Operation): Operation | undefined {
    // Anyone's likes may be stored under a former id.
    if (FORMER_ID_KEY.parse(operation.key)) return operation;
    const corrected = CORRECTION_KEY.parse(operation.key);
    const current = corrected && this.#people.corrections.all().get(corrected.song)?.get(corrected.field);
    // Only the winning correction has a known author, so the others go along only when everyone's data does.
    const author = current?.lamport === operation.lamport ? current.by : undefined;
    return this.takesPerson(author) ? operation : undefined;
  }

  /** Lets the register rewrite its value for the destination. Undefined means that the operation stays behind. */
  #withValueMoved(operation: Operation | undefined): Operation | undefined {
    const place = operation && REGISTERS.get(kindOf(operation.key));
    return place && place.register.move(operation, this.#destination, this.#people.shown[place.kind]);
  }

  #describeDestination(): Destination {
    const isAnotherHousehold = this.#options.household !== undefined;
    const { playlists, plays } = this.#people;
    return {
      isAnotherHousehold,
      credit: (by) => {
        if (typeof by !== 'string') return by;
        return this.takesPerson(by as Profile) ? this.#newProfile(by as Profile) : null;
      },
      newPlaylistId: (id) => this.#newIds?.get(playlists.currentId(id)) ?? undefined,
      arrivingPlaylist: (stored) => {
        const latest = playlists.currentId(stored);
        const id = playlists.find(latest) ? latest : stored;
        return this.takesPlaylist(id) ? (this.#newIds?.get(id) ?? id) : undefined;
      },
      playlistOwner: (id, stored) => this.#newOwnerOf(id) ?? this.#newProfile(stored),
      clearingsOf: (profile) => {
        const from = plays.historyOf(profile).clearedAt;
        return { from, to: isAnotherHousehold ? this.#newHistoryOf(profile).clearedAt : from };
      },
    };
  }

  #underNewProfile(operation: Operation, profile: Profile): Operation {
    return withSubject(operation, profilePart(this.#newProfile(profile)));
  }

  /** Whether this person's private data is copied. */
  #exposes(profile: Profile | undefined): boolean {
    const { exposed } = this.#options;
    return exposed === 'everyone' || exposed.some((one) => one === profile);
  }

  #newProfile(profile: Profile): Profile {
    return this.#arrivals.get(profile)?.to.profile ?? profile;
  }

  #newHistoryOf(profile: Profile) {
    return this.#options.household?.people.plays.historyOf(this.#newProfile(profile)) ?? DEFAULT_HISTORY;
  }

  #newOwnerOf(id: PlaylistId): Profile | undefined {
    const { household } = this.#options;
    const owner = ownerOf(this.#people, id);
    return (household && ownerOf(household.people, this.#newIds?.get(id) ?? id)) ?? (owner && this.#newProfile(owner));
  }
}
