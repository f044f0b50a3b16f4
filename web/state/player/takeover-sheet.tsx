// The dialog that asks before music takes a device from someone else or from a party. takeover.ts opens it.
import type { VNode } from 'preact';
import type { QueueJson } from '../../../lib/api/playback.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { Button } from '../../components/controls.tsx';
import { closeSheet, Sheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { namesOf } from './devices.ts';
import { takeover as words } from '../../locales/later-texts.ts';
import { addToParty, party } from './party.ts';
import { isSame } from './shared-queue.ts';

interface Question {
  /** The queue that would lose `devices`. */
  readonly queue: QueueJson | undefined;
  readonly devices: readonly string[];
  /** Undefined unless the listener is at a party. */
  readonly requested: readonly SongJson[] | undefined;
  readonly play: () => void;
}

function consequence({ queue, devices }: Question): string {
  if (queue === undefined) return words.partyGoesOn;
  const partyQueue = party.peek().queue;
  if (partyQueue && isSame(partyQueue, queue)) return words.pausesParty(namesOf(devices));
  return words.pausesPerson(queue.person, namesOf(devices));
}

const closing = (act: () => void) => (): void => {
  closeSheet();
  act();
};

export function takeoverSheet(question: Question): VNode {
  const { devices, requested, play } = question;
  return (
    <Sheet title={requested ? words.partyTitle : words.inUse(namesOf(devices))} onClose={closeSheet}>
      <p>{consequence(question)}</p>
      <div class="line wrap">
        {requested && (
          <Button class="main" onClick={closing(() => void addToParty(requested).catch(showError))}>
            {words.add}
          </Button>
        )}
        <Button class={requested ? '' : 'main'} onClick={closing(play)}>
          {requested ? words.playNow : words.playAnyway}
        </Button>
        <Button onClick={closeSheet}>{words.cancel}</Button>
      </div>
    </Sheet>
  );
}
