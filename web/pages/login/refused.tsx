// The page for visitors who reach an open network from outside its home, or reach a closed computer.
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { command } from '../../../lib/system/command.ts';
import { openSession, session } from '../../api/session.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { access as words, goPrivate } from '../../locales/later-texts.ts';

const RETRY_MS = 3_000;

function Closed({ computer, by }: { readonly computer: string; readonly by: string }): VNode {
  return (
    <main class="refused-page">
      <h1>{goPrivate.closedTitle}</h1>
      <p class="soft">
        {goPrivate.closed(computer, by)} {goPrivate.listenThere(by)}
      </p>
      <p>{goPrivate.wayBack(computer)}</p>
      <code>{command('login')}</code>
      {session.value?.appMenu && <p class="soft">{goPrivate.orAppMenu}</p>}
    </main>
  );
}

export function Refused(): VNode {
  // The library appears by itself once someone has trusted the network, or chosen to stay open.
  useEffect(() => pollWhileVisible(() => openSession().catch(console.warn), RETRY_MS), []);
  if (session.value?.closed) return <Closed {...session.value.closed} />;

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
