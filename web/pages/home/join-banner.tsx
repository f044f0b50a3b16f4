// The link to a running party on Home. Phones have no sidebar, so this is how they find it.
import { Cover } from '../../components/cover.tsx';
import { artistOf } from '../../components/names.ts';
import { SongTitle } from '../../components/song-names.tsx';
import './join-banner.css';
import { party } from '../../state/player/party.ts';
import { party as words } from '../../locales/texts.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';

export function JoinBanner() {
  const { queue, playing, isPaused } = party.value;
  if (queue === null || lacksComputer()) return null;
  return (
    <section class="join-party night" aria-label={words.title}>
      {playing && <Cover id={playing.cover} name={playing.album || playing.title} pixels={96} />}
      <div>
        <h2>{isPaused ? words.paused : words.isOn}</h2>
        {playing && (
          <p class="soft cut" dir="auto">
            <SongTitle song={playing} /> · {artistOf(playing)}
          </p>
        )}
      </div>
      <a class="button main" href="/party">
        {words.enterTitle}
      </a>
    </section>
  );
}
