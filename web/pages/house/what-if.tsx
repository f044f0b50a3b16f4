// Explains whether a computer can be switched off safely, and what would happen.
import { useSignal, useSignalEffect } from '@preact/signals';
import type { OutageJson } from '../../../lib/api/house.ts';
import { activity } from '../../api/activity.ts';
import { api } from '../../api/client.ts';
import { changes } from '../../api/live.ts';
import type { Room } from '../../api/rooms.ts';
import { profile } from '../../api/session.ts';
import { computers, nameOf, status } from '../../api/status.ts';
import { Button } from '../../components/controls.tsx';
import { Icon } from '../../components/icon.tsx';
import { copies as copyWords, house as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { size } from '../../locales/format.ts';

/** Fetches the effects of this computer's outage, and refetches them when the network changes. */
export function useOutage(id: string): OutageJson | undefined {
  const wanted = useSignal(id);
  const answer = useSignal<{ readonly id: string; readonly off: OutageJson } | undefined>(undefined);
  wanted.value = id;
  useSignalEffect(() => {
    const asked = wanted.value;
    void activity.value;
    void changes.members.value;
    api('GET /api/house/:id/off', { params: { id: asked } })
      .then((off) => (answer.value = { id: asked, off }))
      .catch(console.warn);
  });
  return answer.value?.id === id ? answer.value.off : undefined;
}

function sentencesOf(off: OutageJson, room: Room): readonly string[] {
  const people = off.listeners.map(({ person, silent, from }) => {
    const isMe = person === profile.value;
    if (silent) return isMe ? words.youSilent : words.silent(person);
    const source = (from.length === 1 && nameOf(from[0] as string)) || words.another;
    return isMe ? words.yourSong(source) : words.songOf(person, source);
  });
  const sentences = [...new Set(people)];
  return sentences.length > 0 || room.only > 0 ? sentences : [words.nobodyNotices];
}

/** Whether the songs that are on only one computer are going to be copied. */
function outlook(): string {
  const copies = status.value?.copies;
  if (copies?.shortfall) return copyWords.shortfall(copies.shortfall.songs, size(copies.shortfall.bytes));
  return (copies?.toDo ?? 0) > 0 ? words.copying : words.noCopies;
}

function Answer({ room, off }: { readonly room: Room; readonly off: OutageJson | undefined }) {
  const isLast = computers.value.every(({ id, isOnline }) => !isOnline || id === room.id);
  // It may be playing music or holding roles for others, so switching it off can't be called safe from here.
  if (room.isUnreachable) {
    return (
      <>
        <p class="verdict no">
          <Icon name="warn" />
          {words.isUnreachable}
        </p>
        {!room.isOnline && room.only > 0 && <p>{words.missingWithout(common.songs(room.only))}</p>}
      </>
    );
  }
  const isSafe = room.only === 0 && !(room.isOnline && isLast);
  const verdict =
    room.only > 0 ? (room.isOnline ? words.wait(room.only) : words.isOff) : room.isOnline ? words.safe : words.isOff;
  return (
    <>
      <p class={`verdict ${isSafe ? '' : 'no'}`}>
        <Icon name={isSafe ? 'check' : 'warn'} />
        {room.isOnline && isLast ? words.lastOne : verdict}
      </p>
      {!room.isOnline && <p>{room.only > 0 ? words.missingWithout(common.songs(room.only)) : words.noneMissing}</p>}
      {room.isOnline && !isLast && room.only > 0 && <p>{outlook()}</p>}
      {room.isOnline && !isLast && off !== undefined && sentencesOf(off, room).map((one) => <p key={one}>{one}</p>)}
    </>
  );
}

interface WhatIfProps {
  readonly room: Room;
  /** Undefined until a machine has answered. */
  readonly off: OutageJson | undefined;
  readonly isRehearsal: boolean;
  /** Starts or ends the preview; undefined if there is nothing to show. */
  readonly onShow: (() => void) | undefined;
}

export const WhatIf = ({ room, off, isRehearsal, onShow }: WhatIfProps) => (
  <section class="what-if" aria-live="polite">
    <h2 dir="auto">{isRehearsal ? words.wentOff(room.name) : words.whatIf(room.name)}</h2>
    {isRehearsal && off !== undefined ? (
      <>
        {room.only > 0 && <p>{words.missingWithout(common.songs(room.only))}</p>}
        {sentencesOf(off, room).map((one) => (
          <p key={one}>{one}</p>
        ))}
      </>
    ) : (
      <Answer room={room} off={off} />
    )}
    {onShow !== undefined && (
      <Button icon="power" onClick={onShow}>
        {isRehearsal ? words.back : words.showMe}
      </Button>
    )}
    <p class="small soft">{words.hint}</p>
  </section>
);
