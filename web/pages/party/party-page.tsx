// The party page: the invitation, the current song, and the upcoming songs with their votes.
import { useSignal, useSignalEffect } from '@preact/signals';
import { folded } from '../../../lib/typed-names.ts';
import { api } from '../../api/client.ts';
import { setProfile, hasName } from '../../api/session.ts';
import { Person } from '../../components/person.tsx';
import { queueSync } from '../../state/player/moves.ts';
import { act } from './act.ts';
import { AddSong } from './add-song.tsx';
import { EndParty } from './end-party.tsx';
import { Guests } from './guests.tsx';
import { Invitation } from './invitation.tsx';
import { NowPlaying } from './now-playing.tsx';
import { hasJoined, party } from '../../state/player/party.ts';
import { mayChange, partyQueue } from './control.ts';
import './party.css';
import { NamePrompt } from './name-prompt.tsx';
import { StartParty } from './start-party.tsx';
import { Upcoming } from './upcoming.tsx';
import { partyPage as words } from '../../locales/later-texts.ts';
import { party as partyWords } from '../../locales/texts.ts';

function Header() {
  const { startedBy, people } = party.value;
  return (
    <header class="party-header">
      <div>
        {startedBy && <p class="soft">{words.startedBy(startedBy.name)}</p>}
        <h1 class="huge">{partyWords.title}</h1>
      </div>
      <span class="party-people" role="group" aria-label={words.people}>
        {people.map((name) => (
          <Person key={name} name={name} />
        ))}
      </span>
      {mayChange.value && (
        <div class="line wrap">
          <a class="button" href="/party/screen">
            {words.screen}
          </a>
          <EndParty />
        </div>
      )}
    </header>
  );
}

/** An open house needs no key, but the name is checked as in a private one. */
async function enterAsGuest(name: string): Promise<void> {
  await api('POST /api/party/enter', { body: { name, key: '' } });
  setProfile(folded(name));
}

export function PartyPage() {
  // The player of whoever starts a party switches to the party's queue as soon as that queue arrives.
  const hasJustStarted = useSignal(false);
  useSignalEffect(() => {
    const queue = hasJustStarted.value ? partyQueue.value : undefined;
    if (!queue?.playing) return;
    hasJustStarted.value = false;
    act(queueSync.control(queue));
  });
  useSignalEffect(() => {
    if (party.value.queue !== null) hasJoined.value = true;
  });
  const { queue, playing } = party.value;
  if (queue === null) return <StartParty onStarted={() => (hasJustStarted.value = true)} />;
  // Without names, everybody's votes would count as one.
  if (!hasName.value) return <NamePrompt onEnter={enterAsGuest} />;
  return (
    <section class="party">
      <Header />
      <Invitation />
      <div class="party-main">
        {playing && <NowPlaying song={playing} />}
        <AddSong />
        <Upcoming />
      </div>
      {mayChange.value && <Guests />}
    </section>
  );
}
