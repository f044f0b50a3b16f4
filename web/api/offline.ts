// Lets the code of the first screen use downloads without importing them. The modules in state/downloads/ load later,
// and then fill in these functions and signals.
import { signal } from '@preact/signals';
import type { SongJson } from '../../lib/api/songs.ts';
import type { Progress } from '../../lib/playback/progress.ts';
import type { StoredAudio } from '../storage/downloads.ts';
import type { Place, Report } from '../storage/outbox.ts';

export const offline: {
  /** The songs that this browser has, by id. */
  audio: Map<string, StoredAudio>;
  /** Resolves once the listener's downloads have been read. */
  ready?: Promise<void> | undefined;
  /** Sends a play or a like now or later. @returns false if it has to be sent in the ordinary way */
  report?: (report: Report) => Promise<boolean>;
  /** The playback positions reached away from home. `send` resolves with whether a computer has received them all. */
  places?: { add(place: Place): void; send(): Promise<boolean> };
  /** Takes the changes that this page has made to its own copy of the places in these songs. */
  noteTrips?: (progress: Progress, songs: readonly SongJson[]) => void;
  /** Records a like in the stored library. */
  setLiked?: (ids: readonly string[], isLiked: boolean) => void;
  /** Applies the likes and unlikes that no computer has confirmed yet. */
  withUnsentLikes?: (liked: ReadonlySet<string>) => ReadonlySet<string>;
  /** Answers a GET request from the downloads. Undefined if it needs a computer. */
  respond?: (path: string) => Promise<Response | undefined>;
  /** Answers a request for a playlist that no computer has yet. It returns undefined for any other path. */
  respondUnsaved?: (path: string) => Promise<Response | undefined> | undefined;
  forgetLyrics?: (song: string) => Promise<unknown>;
  /** Waits for the logout, and then removes what is stored for the listener. */
  forgetAfter?: (logout: Promise<unknown>) => Promise<void>;
} = { audio: new Map() };

/** `partial` means that some of a page's songs are downloaded. */
export type DownloadState = 'downloaded' | 'partial';

export interface Downloaded {
  /** The songs of downloaded lists whose audio has arrived, by id. */
  readonly songs: ReadonlyMap<string, SongJson>;
  /** By the address of an album, an artist, a playlist or Liked Songs. */
  readonly pages: ReadonlyMap<string, DownloadState>;
}

/** Replaced whenever the lists or `offline.audio` change. */
export const downloaded = signal<Downloaded>({ songs: new Map(), pages: new Map() });

/** Whether the app is stored for this listener. Until it is, downloads can't be opened away from home. */
export const canOpenOffline = signal(false);

/** Whether a song plays without a computer. It may only be stored for the queue. */
export const isStored = (id: string): boolean => downloaded.value.songs.has(id) || offline.audio.has(id);

export const downloadStateOf = (href: string): DownloadState | undefined => downloaded.value.pages.get(href);

/** Whether the listener's wishlist opens without a computer. Undefined until the browser's storage has been read. */
export const hasStoredWishlist = signal<boolean | undefined>(undefined);

/** Whether pages show the downloads in place of the library. */
export const isFromDownloads = signal(false);

/** Increases when the app switches to or from the downloads. Pages of a list from different sources can't be mixed. */
export const sourceChanges = signal(0);

/**
 * Increases when the person or house changes and the previous one had downloads. Cached answers must then be dropped.
 */
export const ownerChanges = signal(0);
