// The page for visitors who reach an open network from outside its home.
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { openSession, session } from '../../api/session.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { access as words } from '../../locales/texts.ts';

const RETRY_MS = 3_000;

export function Refused(): VNode {
  // The library appears by itself once someone has trusted the network.
  useEffect(() => pollWhileVisible(() => openSession().catch(console.warn), RETRY_MS), []);
  const reason = session.value?.refused;
  const needsClosing = reason === 'internet' || reason === 'tunnel';
  return (
    <main class="refused-page">
      <h1>{words.unavailable}</h1>
      <p class="soft">{needsClosing ? words[reason] : words.untrusted}</p>
      <p>{needsClosing ? words.howToClose : words.ifHome}</p>
    </main>
  );
}
