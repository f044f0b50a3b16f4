// Offers Undo after a long jump in a book or long recording. The jump is stored with the place, so it may also have come
// from another device, a command or a music app. It stays stored, so this page has to tell whether it has just
// happened.
import { computed, effect, signal, untracked } from '@preact/signals';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { KnownBookmark } from '../../../lib/playback/known-progress.ts';
import type { Jump } from '../../../lib/playback/marks.ts';
import { areOneBook } from '../../../lib/playback/resumable.ts';
import { api } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { isVisible } from '../../api/visibility.ts';
import { titleOf } from '../../components/names.ts';
import { hideToast, showToast } from '../../components/toast.tsx';
import { clock } from '../../locales/format.ts';
import { player as words } from '../../locales/texts.ts';
import { latestBookmarks, toRecording } from './bookmarks.ts';
import { current, isPlaying, queue, secondsNow } from './now.ts';
import { isMine, shown } from './shared-queue.ts';

/** This page and the peers may differ this much about where the same jump began, and where it ended. */
const SAME_START_MS = 15_000;
const SAME_LANDING_MS = 2_000;
/** A place that is further from the end of its jump has been listened to since. */
const JUST_LANDED_MS = 15_000;
/** A listener who has played on for minutes meant to jump. */
const RECENT_MS = 5 * 60_000;
/** The time that the player has to follow a command into its book. */
const FOLLOW_MS = 5_000;

/** The place that a jump has left. */
export interface WayBack {
  readonly song: SongJson;
  readonly positionMs: number;
}

interface Offer extends WayBack {
  readonly landedIn: readonly string[];
  readonly landedMs: number;
  /** It is shown once, and no later than this. */
  dueByMs: number;
}

const offer = signal<Offer | undefined>(undefined);

const isNear = (a: number | undefined, b: number, toleranceMs: number): boolean =>
  a !== undefined && Math.abs(a - b) <= toleranceMs;

function isInPlayer(song: SongJson): boolean {
  const loaded = current.value;
  return loaded !== undefined && (loaded.id === song.id || areOneBook(toRecording(loaded), toRecording(song)));
}

/** Whether the bookmarks had this jump before. If the file that it has left was heard after it, it was made again. */
function isKnown(jump: Jump, landedIn: readonly string[], before: readonly KnownBookmark[]): boolean {
  const known = before.find(({ songIds }) => songIds.some((id) => id === jump.song || landedIn.includes(id)))?.jump;
  return (
    known?.isLong === true &&
    known.song === jump.song &&
    isNear(known.landedMs, jump.landedMs, SAME_LANDING_MS) &&
    // The offer is corrected if the peers know of a place that this page hadn't heard of when it jumped.
    isNear(known.positionMs, jump.positionMs, SAME_START_MS)
  );
}

/** Counts the offers, so that one whose song is slow to load can tell that it has been replaced. */
let offers = 0;

/** @param song the recording that was left, or its id */
function makeOffer(song: SongJson | string, jump: Omit<Offer, 'dueByMs' | 'song'>): void {
  const number = (offers += 1);
  const make = (found: SongJson): void => {
    // A jump on the lock screen can be undone once the page is visible.
    const dueByMs = Date.now() + (isVisible.peek() ? FOLLOW_MS : RECENT_MS);
    if (number === offers) offer.value = { ...jump, song: found, dueByMs };
  };
  if (typeof song !== 'string') return make(song);

  const queued = queue.peek().entries.find((entry) => entry.song.id === song);
  if (queued) return make(queued.song);
  offer.value = undefined;
  api('GET /api/songs/:id', { params: { id: song } }).then(make, console.warn);
}

function followJumps(): void {
  let before: readonly KnownBookmark[] = [];
  let openedAtMs = 0;
  profile.subscribe(() => (openedAtMs = Date.now()));

  latestBookmarks.subscribe((all) => {
    const { songIds: landedIn = [], resumeMs, changedAtMs = 0, jump } = all[0] ?? {};
    const isRecent = changedAtMs >= Math.max(openedAtMs, Date.now() - RECENT_MS);
    const hasJustLanded = jump?.isLong && isRecent && isNear(resumeMs, jump.landedMs, JUST_LANDED_MS);
    const isNews = hasJustLanded && !isKnown(jump, landedIn, before);
    const hasChanged = JSON.stringify(all[0]) !== JSON.stringify(before[0]);
    before = all;
    if (isNews) return makeOffer(jump.song, { positionMs: jump.positionMs, landedIn, landedMs: jump.landedMs });

    // An offer ends when the listener has gone elsewhere, on any device.
    const open = offer.peek();
    const stillApplies =
      open?.landedIn.some((id) => landedIn.includes(id)) && isNear(jump?.landedMs, open.landedMs, SAME_LANDING_MS);
    if (hasChanged && !stillApplies) offer.value = undefined;
  });

  current.subscribe(() => {
    const open = offer.peek();
    if (open && !isInPlayer(open.song)) offer.value = undefined;
  });
}

/** Names the part, and also its book if the player doesn't show that. */
function textOf({ song, positionMs }: WayBack): string {
  const names = new Set([!isInPlayer(song) && song.album, titleOf(song)].filter(Boolean));
  return words.jumpedFrom(clock(positionMs / 1000), [...names].join(' · '));
}

/** @param goBack is also told whether the listener's player holds that book */
export function offerUndoOfJumps(goBack: (to: WayBack, isLoaded: boolean) => unknown): void {
  followJumps();

  /** Undo is a jump too, and is offered in turn. The stored jump doesn't say so if it takes both for one search. */
  async function undo({ song, positionMs, landedIn, landedMs }: Offer): Promise<void> {
    const loaded = isMine(shown.peek()) && isInPlayer(song) ? current.peek() : undefined;
    const leftMs = loaded ? secondsNow() * 1000 : (latestBookmarks.peek()[0]?.resumeMs ?? landedMs);
    await goBack({ song, positionMs }, loaded !== undefined);
    makeOffer(loaded ?? landedIn[0] ?? song, { positionMs: leftMs, landedIn: [song.id], landedMs: positionMs });
  }

  const visibleOffer = computed(() => {
    const open = offer.value;
    return open && isVisible.value && (isInPlayer(open.song) || !isPlaying.value) ? open : undefined;
  });

  effect(() => {
    const open = visibleOffer.value;
    if (!open || Date.now() > open.dueByMs) return undefined;

    open.dueByMs = 0;
    const act = (): Promise<void> => undo(open);
    untracked(() => showToast(textOf(open), act));
    return () => hideToast(act);
  });
}
