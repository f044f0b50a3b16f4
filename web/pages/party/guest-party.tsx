// The party for guests without an account. A link and a name let them in.
import { signal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { api, ApiError } from '../../api/client.ts';
import { hasAccess, setProfile, refreshMachines, profile } from '../../api/session.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { EmptyState } from '../../components/empty-state.tsx';
import { Logo } from '../../widgets/layout/logo.tsx';
import { PartyPage } from './party-page.tsx';
import { isInvited, party } from '../../state/player/party.ts';
import { NamePrompt } from './name-prompt.tsx';
import { partyPage as words } from '../../locales/later-texts.ts';
import { party as partyWords } from '../../locales/texts.ts';

/** Guests receive no live events, so their page polls. */
const LOOK_MS = 2_000;

const isLetIn = signal<boolean | undefined>(undefined);
const hasEnded = signal(false);

async function look(): Promise<void> {
  try {
    const now = await api('GET /api/party');
    if (now.you !== null && now.you !== profile.peek()) setProfile(now.you);
    party.value = now;
    hasEnded.value = now.queue === null;
    isLetIn.value = true;
    // A reload must not offer to join again once the party has ended.
    if (now.you !== null && location.hash !== '') history.replaceState(null, '', '/party');
  } catch (error) {
    if (!(error instanceof ApiError)) return;
    hasEnded.value = (await api('GET /api/party/ended').catch(() => undefined))?.hasEnded ?? false;
    isLetIn.value = false;
  }
}

/** Finds out whether this browser has been let in. */
async function knock(): Promise<void> {
  await look();
  if (isLetIn.value) await refreshMachines();
}

async function enter(name: string, key: string): Promise<void> {
  await api('POST /api/party/enter', { body: { name, key } });
  await knock();
}

function GuestView() {
  useEffect(() => {
    void knock();
    // The link to the next party only differs after the #.
    addEventListener('hashchange', () => location.reload());
    return pollWhileVisible(() => isLetIn.peek() && look(), LOOK_MS);
  }, []);

  const wasIn = useRef(false);
  wasIn.current ||= isLetIn.value === true;
  const link = location.hash.slice(1);

  if (isLetIn.value === undefined) return null;
  if (isLetIn.value && !hasEnded.value) return <PartyPage />;
  if (link !== '' && !wasIn.current && !isInvited) return <NamePrompt onEnter={(name) => enter(name, link)} />;
  if (hasEnded.value) return <EmptyState isPage title={partyWords.ended} text={words.endedMore} />;
  return (
    <EmptyState isPage title={words.isOver} text={words.isOverMore}>
      <a class="button" href="/">
        {words.logIn}
      </a>
    </EmptyState>
  );
}

export const GuestParty = () => (
  <div class="party-guest-page">
    <div class="brand">
      <Logo />
      <span>spotify-peer</span>
      {hasAccess.value && (
        <a class="link small push" href="/">
          {words.toLibrary}
        </a>
      )}
    </div>
    <GuestView />
  </div>
);
