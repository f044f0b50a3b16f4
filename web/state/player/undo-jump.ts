// Offers Undo after a long jump in a book or long recording. The jump is stored with the place, so it may also have come
// from another device, a command or a music app.
import { computed, effect, untracked } from '@preact/signals';
import { LONG_JUMP_MS } from '../../../lib/playback/jumps.ts';
import type { Jump } from '../../../lib/playback/marks.ts';
import { isVisible } from '../../api/visibility.ts';
import { showToast } from '../../components/toast.tsx';
import { clock } from '../../locales/format.ts';
import { player as words } from '../../locales/texts.ts';
import { latestBookmark } from './bookmarks.ts';

/** This page and the peers may differ this much about where the same jump began. */
const SAME_START_MS = 15_000;

/** A listener who has played on for minutes meant to jump. */
const recentJump = computed(() => {
  const { jump, resumeMs = 0 } = latestBookmark.value ?? {};
  return jump?.isLong && Math.abs(resumeMs - jump.landedMs) <= LONG_JUMP_MS ? jump : undefined;
});

/** @param goBack returns to the place that was left, given the ids of the recording that the jump led to */
export function offerUndoOfJumps(goBack: (jump: Jump, landedIn: readonly string[]) => void): void {
  const openedAtMs = Date.now();
  let offered: readonly [song?: string | undefined, landedMs?: number | undefined, fromMs?: number] = [];

  effect(() => {
    const jump = recentJump.value;
    const { songIds = [], changedAtMs = 0 } = latestBookmark.value ?? {};
    // A jump from before this page was opened is no news, also once the listener has played on from there.
    if (changedAtMs < openedAtMs) offered = [songIds[0], jump?.landedMs];
    if (!jump || !isVisible.value) return;

    // The offer is corrected if the peers know of a place that this page hadn't heard of when it jumped.
    const [song = '', landedMs, fromMs = jump.positionMs] = offered;
    if (songIds.includes(song) && landedMs === jump.landedMs && Math.abs(fromMs - jump.positionMs) <= SAME_START_MS)
      return;

    offered = [songIds[0], jump.landedMs, jump.positionMs];
    const undo = (): void => {
      offered = [jump.song, jump.positionMs];
      goBack(jump, songIds);
    };
    untracked(() => showToast(words.jumpedFrom(clock(jump.positionMs / 1000)), undo));
  });
}
