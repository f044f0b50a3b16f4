// The button that ends a party, and who gets to see it.
import { computed } from '@preact/signals';
import { api } from '../../api/client.ts';
import { profile, session } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { isSameName } from '../../state/player/shared-queue.ts';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { party } from '../../state/player/party.ts';
import { mayChange } from './control.ts';
import { partyPage as words } from '../../locales/later-texts.ts';

/** An open network has no accounts to tell guests from members, so the button is reserved for the person who started the
 *  party for as long as they are online. This only prevents accidents, because anyone there can use any name. */
const mayEnd = computed(() => {
  const { startedBy } = party.value;
  if (!mayChange.value) return false;
  if (!session.value?.open || session.value.owner) return true;
  return !startedBy?.isOnline || isSameName(startedBy.name, profile.value);
});

const end = (): Promise<unknown> => api('POST /api/party/end', { body: { profile: profile.peek() } });
const askToEnd = (): void => askToConfirm({ title: words.endAsk, text: words.endMore, action: words.end, act: end });

export const EndParty = () => (mayEnd.value ? <Button onClick={askToEnd}>{words.end}</Button> : null);
