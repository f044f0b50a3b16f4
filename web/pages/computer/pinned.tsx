// The albums and playlists that are kept on the computer that serves this page.
import type { VNode } from 'preact';
import { profile, profileIdOf } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { setPinned, usePins } from '../../state/library/pins.ts';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { Switch } from '../../components/forms/switch.tsx';
import { computerName } from '../../api/status.ts';
import { copies as words } from '../../locales/later-texts.ts';
import { useState } from 'preact/hooks';
import type { Collection } from '../../../lib/api/copies.ts';
import { useQuery } from '../../api/use-query.ts';
import { FilterField } from '../../components/filter-field.tsx';
import { home } from '../../locales/texts.ts';
import { ScanNotice } from '../../widgets/scans/scan-notice.tsx';

function Finder({ onPin }: { readonly onPin: (collection: Collection) => void }): VNode {
  const [text, setText] = useState('');
  const q = text.trim();
  const found = useQuery('GET /api/search', q ? { query: { q, limit: 1, groups: true, names: 'never' } } : null).value
    .value;
  const pin = (collection: Collection): void => {
    setText('');
    onPin(collection);
  };
  const row = (collection: Collection, name: string, detail: string): VNode => (
    <li key={collection.id} class="setting">
      <span class="setting-text" dir="auto">
        <b>{name}</b>
        <span class="small soft">{detail}</span>
      </span>
      <Button onClick={() => pin(collection)}>{words.pin}</Button>
    </li>
  );
  return (
    <>
      <FilterField label={words.findToPin} value={text} onInput={setText} />
      {q !== '' && <ScanNotice />}
      <ul>
        {found?.albums?.map(({ id, name, artist }) => row({ kind: 'album', id }, name, artist))}
        {found?.playlists?.map(({ id, name }) => row({ kind: 'playlist', id }, name, home.kinds.playlist))}
      </ul>
    </>
  );
}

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
      <Finder onPin={(collection) => void attempt(() => setPinned(collection, true))} />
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
