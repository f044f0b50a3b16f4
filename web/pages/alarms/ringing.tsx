// Snooze and Stop. They appear over any page when one of this person's alarms starts ringing.
import { effect, signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { RingJson } from '../../../lib/api/alarms.ts';
import { api } from '../../api/client.ts';
import { changes, reconnections } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess, isGuest, profile } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { timeOfDay } from '../../locales/format.ts';
import { alarms as words } from '../../locales/later-texts.ts';
import './alarms.css';
import { currentAddress } from '../../storage/address.ts';

export const rings = signal<readonly RingJson[]>([]);
const ownRinging = (all: readonly RingJson[]) => all.filter(({ isOwn, snoozedUntilMs }) => isOwn && !snoozedUntilMs);

export const refreshRings = oneAtATime(async () => {
  const before = rings.peek();
  rings.value = await api('GET /api/alarms/ringing', { query: { profile: profile.peek() } }).catch(() => before);
  const isNew = ownRinging(rings.peek()).length > ownRinging(before).length;
  if (isNew && currentAddress().pathname !== '/alarms' && !document.querySelector('.sheet[open]'))
    openSheet(<RingingSheet />);
});

effect(() => {
  void [changes.alarms.value, reconnections.value, profile.value];
  if (hasAccess.value && !isGuest.value) void refreshRings();
});

export function Ringing({ ring: { id, deviceName, snoozedUntilMs } }: { readonly ring: RingJson }) {
  const send = (action: 'snooze' | 'stop') => () =>
    void api(`POST /api/alarms/${action}`, { body: { id } }).then(refreshRings, showError);
  return (
    <div class="alarm-ring">
      <p role="status">
        <strong>{snoozedUntilMs ? words.snoozed(timeOfDay(snoozedUntilMs)) : words.ringing}</strong>
        {deviceName && ' · '}
        <bdi>{deviceName}</bdi>
      </p>
      {!snoozedUntilMs && (
        <Button class="main" onClick={send('snooze')}>
          {words.snooze}
        </Button>
      )}
      <Button onClick={send('stop')}>{words.stop}</Button>
    </div>
  );
}

function RingingSheet() {
  const [ring] = ownRinging(rings.value);
  useEffect(() => (ring ? undefined : closeSheet()), [ring]);
  return (
    <Sheet title={words.alarm} onClose={closeSheet}>
      {ring && <Ringing ring={ring} />}
    </Sheet>
  );
}
