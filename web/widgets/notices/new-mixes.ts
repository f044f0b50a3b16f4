// Announces the new mixes, once a day for each person in this browser.
import { effect } from '@preact/signals';
import type { MixesJson } from '../../../lib/api/recommendations.ts';
import { api, urlOf } from '../../api/client.ts';
import { reconnections } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess, profile } from '../../api/session.ts';
import { shownResponse } from '../../api/shared-reads.ts';
import { store, storedJson } from '../../api/stored.ts';
import { nameOf } from '../recommendations/mixes-shelf.tsx';
import { queueToast } from '../../components/toast.tsx';
import { isWanted } from './choice.ts';
import { notices as words } from '../../locales/later-texts.ts';

const STORED = 'mixes told';
/** Often enough for a page that is open all night. The mixes change at four in the morning. */
const LOOK_MS = 30 * 60_000;

let hasLooked = false;

const look = oneAtATime(async () => {
  const person = profile.peek();
  if (document.hidden || !hasAccess.peek()) return;

  // The home page may have just asked for them. Its answer gets old, so later looks ask again.
  const input = { query: { profile: person } };
  const shown = hasLooked ? undefined : shownResponse(urlOf('GET /api/mixes', input));
  hasLooked = true;
  const { day, mixes } = (await (shown ?? api('GET /api/mixes', input))) as MixesJson;

  const told = storedJson<Readonly<Record<string, string>>>(STORED) ?? {};
  if (told[person] === day || mixes.length === 0) return;
  store(STORED, JSON.stringify({ ...told, [person]: day }));
  // On the first visit everything is new.
  if (told[person] !== undefined && isWanted('mixes')) queueToast(words.mixes(mixes.map(nameOf)));
});

setInterval(look, LOOK_MS);

effect(() => {
  void [reconnections.value, profile.value];
  if (hasAccess.value) look();
});
