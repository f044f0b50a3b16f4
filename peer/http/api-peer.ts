// The peer as the HTTP server sees it; peer/peer.ts provides it, and tests provide a small one. The server knows
// nothing else of the peer.
import type { FileId, PeerId, PlaylistId, SongId } from '../../lib/ids.ts';
import type { Stamp } from '../../lib/protocol/operation.ts';
import type { Party } from '../playback/party.ts';
import type { Remote } from '../playback/remote.ts';
import type { Logins } from '../user-data/accounts/logins.ts';
import type { People } from '../user-data/user-data.ts';
import type { Profile } from '../user-data/profile.ts';
import type { Preview } from '../user-data/playlists/smart-lists.ts';
import type { Rules } from '../user-data/playlists/smart/rules.ts';
import type { ExchangeStats } from '../sharing/exchange-stats.ts';
import type { Transcoder } from '../streaming/transcoding/transcoder.ts';
import type { EventJson, LogJson } from './log-schemas.ts';
import type { ApiCopies } from './api-copies.ts';
import type { ApiHouse } from './api-house.ts';
import type { ApiLibrary } from './api-library.ts';
import type { ApiMachines } from './api-machines.ts';
import type { ApiPictures } from './api-pictures.ts';
import type { ApiPlaylistFiles } from './api-playlist-files.ts';
import type { ApiSongList } from './api-song-list.ts';
import type { ApiSuggestions } from './api-suggestions.ts';
import type { FileProblem, NetworkJson, RoleJson, SearchJson, SongJson, StatusJson } from './schemas.ts';

/** Bytes that can be played. A source holds nothing open until `read` is iterated. */
export interface AudioSource {
  /** Length of the whole. */
  readonly bytes: number;
  readonly contentType: string;
  /** Tag without quotes that differs whenever the bytes do, such as a content id. */
  readonly etag: string;
  /** File name for a download, without a path. */
  readonly fileName: string;
  /** Reads exactly the bytes [start, end). Ends early, by return or throw, when `signal` aborts because the listener
   *  has gone. */
  read(start: number, end: number, signal: AbortSignal): AsyncIterable<Uint8Array>;
}

/** Kind of data that has changed. A page that shows such data asks for it again. */
export type ApiEventKind = 'cache' | 'catalog' | 'members' | 'network' | 'playing' | 'scan' | 'userData';
export interface ApiEvent {
  readonly kind: ApiEventKind;
}

/** Selects events of the log: at most `limit` events after a stamp (null: from the first event on), or the latest
 *  `count`, if need be before a stamp. */
export type LogQuery =
  | { readonly kind: 'after'; readonly stamp: Stamp | null; readonly limit: number }
  | { readonly kind: 'last'; readonly count: number; readonly before?: Stamp | undefined; readonly only?: LogChoice };

/** Events to read. What is undefined is not asked for. */
export interface LogChoice {
  readonly kinds?: readonly string[] | undefined;
  /** Person who did it. */
  readonly profile?: Profile | undefined;
  /** Machine on which it happened, or which it is about. */
  readonly peer?: PeerId | undefined;
}

/** Makes the JSON of an event at the moment when it is sent, so that `settled` is up to date. */
export type LoggedEvent = () => EventJson;

export interface LogFollower {
  /** Receives new events, from here or from others, in the order of their stamps. */
  came(events: readonly LoggedEvent[]): void;
  /** Called when the log ends: this peer is about to change to another network, with another log. */
  over(): void;
}

export interface ApiEventLog {
  read(query: LogQuery): Promise<LogJson>;
  /** Name of a machine; empty where it is not known. */
  nameOf(peer: PeerId): string;
  /** @returns a function that ends it */
  follow(follower: LogFollower): () => void;
}

/** The network that this machine is in. */
export interface ApiNetwork {
  show(): Promise<NetworkJson>;
  /** Closes an open network. `newKey` gives a closed one another key: other machines are out until they have the new
   *  code. */
  close(options: { readonly newKey: boolean; readonly passphrase?: string | undefined }): Promise<NetworkJson>;
  open(): Promise<NetworkJson>;
  /** Throws BAD_CODE. */
  join(code: string | undefined, options?: { readonly bring?: boolean }): Promise<NetworkJson>;
  /** Throws NOT_FOUND. */
  back(): Promise<NetworkJson>;
}

export interface ApiPeer {
  readonly id: PeerId;
  readonly name: string;
  /** Token of this machine, 32 random bytes in hex. Whoever has the token can manage this machine. */
  readonly token: string;
  /** Whether everybody may listen. On a closed network that takes the token, or an account. The answer may change while
   *  serving. */
  readonly open: boolean;
  /** Logins of people and their music apps. They count on closed networks only. */
  readonly logins: Logins;

  /** Passwords of the network that music apps may log in with, the current one first. None where people have accounts:
   *  each of their apps has a password of its own. */
  appPasswords(): Promise<readonly string[]>;

  /** @param options.copies whether to count copies anew, which goes through all songs. Default: true. */
  status(options?: { readonly copies: boolean }): Promise<StatusJson>;
  /** Figures of playing since the start. */
  readonly stats: ExchangeStats;
  /** Every role with its holder. Each holder is asked whether its service works. */
  roles(): Promise<readonly RoleJson[]>;
  /** Files here that cannot be shared, and why. */
  files(): Promise<readonly FileProblem[]>;
  /** @param words '' means everything, by artist and album */
  search(words: string, page: { readonly limit: number; readonly offset: number }): Promise<SearchJson>;
  song(id: SongId): Promise<SongJson | null>;
  /** Songs by their whole ids, in this order; null for a song that nobody has. */
  songs(ids: readonly SongId[]): Promise<readonly (SongJson | null)[]>;
  /** Audio of a song; null if there is no such song or file.
   *  @param options.original true: the exact bytes of a file (`file`, else the first one in SongJson.files). False: the form to
   *  play, which is an MP3 without the pictures in front of its sound.
   *  @param options.from first wanted byte. The file is the same one that the bytes before it came from. */
  audio(id: SongId, options: { readonly file?: FileId; readonly original: boolean; readonly from?: number; readonly signal?: AbortSignal; readonly next?: SongId }): Promise<AudioSource | null>;
  /** Songs in other formats, as music apps ask for them. */
  transcoder(): Promise<Pick<Transcoder, 'file' | 'formats' | 'part' | 'stream' | 'whole'>>;
  /** The generated sample, while there is no music at all. */
  sample(): AudioSource | null;

  readonly eventLog: ApiEventLog;

  readonly network: ApiNetwork;
  /** Throws NOT_FOUND. */
  forget(peer: PeerId): Promise<void>;

  readonly library: ApiLibrary;
  readonly songList: ApiSongList;
  /** Suggestions: similar songs, radio, mixes and charts. */
  readonly suggestions: ApiSuggestions;

  /** Other machines of this network, by the addresses of their web pages. */
  readonly machines: ApiMachines;

  /** What happens in the house at this moment. */
  readonly house: ApiHouse;
  /** Control of what the devices of the house play. */
  readonly remote: Remote;
  readonly party: Party;

  /** How safe the music is, and what is kept here. */
  readonly copies: ApiCopies;

  /** Covers and lyrics. */
  readonly pictures: ApiPictures;

  /** Reads or changes what people made: playlists, stars and so on. The data includes everything that was written so
   *  far. */
  readonly people: <T>(work: (people: People) => T | Promise<T>) => Promise<T>;

  /** The songs that the rules of a smart playlist want, in order. Throws BAD_USAGE for rules of a newer version. */
  readonly smartSongs: (playlist: PlaylistId) => Promise<readonly SongId[]>;
  /** Songs that rules would find if a person saved them. */
  readonly smartPreview: (profile: Profile, rules: Rules) => Promise<Preview>;
  /** Playlist files, such as M3U. */
  readonly playlistFiles: ApiPlaylistFiles;

  /** @returns a function that ends it */
  onEvent(listener: (event: ApiEvent) => void): () => void;
}

export type { FileProblem, MemberJson, NetworkJson, RoleJson, SearchJson, SongJson, StatusJson } from './schemas.ts';
export type { EventJson, LogJson } from './log-schemas.ts';
