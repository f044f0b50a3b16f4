// The Recovery page: recently deleted songs, lost computers and backups.
import type { VNode } from 'preact';
import { COMMAND } from '../../lib/command.ts';
import { session } from '../api/session.ts';
import { status } from '../api/status.ts';
import { useAnswer } from '../api/use-query.ts';
import { Button } from '../components/controls.tsx';
import { Part } from '../settings/part.tsx';
import '../settings/settings.css';
import { Backups } from './backups.tsx';
import { DeletedSongs } from './deleted-songs.tsx';
import './recovery.css';
import { askWhereToRestore, RestoreProgress } from './restore.tsx';
import { words } from './words.ts';

function LostComputers(): VNode {
  const all = useAnswer('GET /api/computers', {}, ['members']).value.value;
  const computers = all?.filter(({ files }) => files > 0).sort((a, b) => Number(a.online) - Number(b.online));
  return (
    <Part id="computers" title={words.computers} about={words.computersMore}>
      {computers?.length === 0 && <p>{words.noComputers}</p>}
      <ul>
        {computers?.map(({ id, name, online, files }) => {
          const shown = name || id.slice(0, 8);
          return (
            <li key={id} class="setting">
              <span class="setting-text" dir="auto">
                <b>{shown}</b>
                <span class="small soft">
                  {words.files(files)} · {online ? words.online : words.isOffline}
                </span>
              </span>
              <Button aria-label={words.restoreTitle(shown)} onClick={() => askWhereToRestore(shown, { machine: id })}>
                {words.restore}
              </Button>
            </li>
          );
        })}
      </ul>
    </Part>
  );
}

export function Recovery(): VNode {
  const hasLogin = session.value?.machine === true;
  return (
    <>
      <h1>{words.title}</h1>
      <div class="settings recovery">
        <div>
          {hasLogin ? (
            <RestoreProgress />
          ) : (
            <section class="setting-note">
              <p>{words.needsLogin(status.value?.peer.name ?? '')}</p>
              <code>{COMMAND} login</code>
            </section>
          )}
          <DeletedSongs />
          {hasLogin && <LostComputers />}
          {hasLogin && <Backups />}
        </div>
      </div>
    </>
  );
}
