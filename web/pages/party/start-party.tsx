// The party page while no party is running.
import { api } from '../../api/client.ts';
import { setProfile, hasName, profile } from '../../api/session.ts';
import { device } from '../../api/this-device.ts';
import { RoundButton } from '../../components/controls.tsx';
import { titleOf } from '../../components/names.ts';
import { current, engine, queue } from '../../state/player/now.ts';
import { autoplayed } from '../../state/player/queue.ts';
import { activeDevices } from '../../state/player/shared-queue.ts';
import { act } from './act.ts';
import { mayChange } from './control.ts';
import { NameForm } from './name-prompt.tsx';
import { partyPage as words } from '../../locales/later-texts.ts';
import { party as partyWords } from '../../locales/texts.ts';

/** How many songs of the current queue a new party starts with. */
const STARTING_SONGS_MAX = 50;

export function StartParty({ onStarted }: { readonly onStarted: () => void }) {
  const start = async (name: string): Promise<void> => {
    const { entries, index } = queue.peek();
    const unchosen = autoplayed(queue.peek());
    const songs = entries
      .slice(index, index + STARTING_SONGS_MAX)
      .filter((entry) => !unchosen.includes(entry))
      .flatMap(({ song }) => (song.isStation ? [] : song.id));
    await api('POST /api/party', {
      body: {
        profile: name,
        songs: [...new Set(songs)],
        positionMs: Math.max(0, Math.round(engine.position * 1_000)),
        devices: activeDevices.peek().length > 0 ? activeDevices.peek() : [device],
      },
    });
    if (!hasName.peek()) setProfile(name);
    onStarted();
  };
  const song = current.value?.isStation ? undefined : current.value;
  return (
    <section class="party-intro">
      <h1 class="huge">{partyWords.title}</h1>
      <p>{words.off}</p>
      <p class="soft">{song === undefined ? words.beginMore : words.beginWith(titleOf(song))}</p>
      {song === undefined && (
        <a class="button" href="/albums">
          {words.browse}
        </a>
      )}
      {song !== undefined &&
        mayChange.value &&
        (hasName.value ? (
          <RoundButton icon="spark" onClick={() => act(start(profile.peek()))}>
            {partyWords.begin}
          </RoundButton>
        ) : (
          <NameForm action={partyWords.begin} onEnter={start} />
        ))}
    </section>
  );
}
