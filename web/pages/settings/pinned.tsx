// The albums and playlists that are kept on the computer that serves this page.
import type { VNode } from 'preact';
import { profile, profileIdOf } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { setPinned, usePins } from '../../state/library/pins.ts';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { Switch } from '../../components/forms/switch.tsx';
import { computerName } from '../../api/status.ts';
import { copies as words } from '../../locales/later-texts.ts';

export function Pinned(): VNode | null {
  const pins = usePins();
  const { attempt, fault } = useAttempt();
  if (pins === undefined) return null;
  const likes = { kind: 'likes', id: profileIdOf(profile.value) } as const;
  return (
    <>
      <Switch
        label={words.pinLikes}
        hint={words.pinnedMore(computerName())}
        isOn={pins.some(({ kind, id }) => kind === likes.kind && id === likes.id)}
        save={(isOn) => setPinned(likes, isOn)}
      />
      {fault}
      <ul>
        {pins.map(({ kind, id, name, songs, downloaded, state }) => (
          <li key={kind + id} class="setting">
            <span class="setting-text" dir="auto">
              <b>{kind === 'likes' ? words.likesOf(name) : name}</b>
              <span class="small soft">{words.downloaded(downloaded, songs)}</span>
              {state !== 'downloaded' && state !== 'downloading' && (
                <span class="small setting-fault">{words.obstacles[state]}</span>
              )}
            </span>
            <Button onClick={() => void attempt(() => setPinned({ kind, id }, false))}>{words.remove}</Button>
          </li>
        ))}
      </ul>
    </>
  );
}
