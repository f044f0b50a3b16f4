// The Recovery page: recently deleted songs, damaged files, lost computers and backups.
import type { VNode } from 'preact';
import type { ComputerJson } from '../../../lib/api/machines.ts';
import { session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { recovery as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { Section } from '../../components/forms/section.tsx';
import '../../components/forms/forms.css';
import { Backups } from './backups.tsx';
import { DamagedFiles } from './damaged-files.tsx';
import { DeletedSongs } from './deleted-songs.tsx';
import './recovery.css';
import { askWhereToRestore, RestoreProgress } from './restore.tsx';
import { LoginGate } from '../../widgets/accounts/login-gate.tsx';

function Computers({ computers }: { readonly computers: readonly ComputerJson[] }): VNode {
  return (
    <ul>
      {computers.map(({ id, name, files }) => {
        const shown = name || id.slice(0, 8);
        return (
          <li key={id} class="setting">
            <span class="setting-text" dir="auto">
              <b>{shown}</b>
              <span class="small soft">{words.files(files)}</span>
            </span>
            <Button aria-label={words.restoreTitle(shown)} onClick={() => askWhereToRestore(shown, { machine: id })}>
              {words.restore}
            </Button>
          </li>
        );
      })}
    </ul>
  );
}

function CopyOnlySongs(): VNode | null {
  const { songs = 0, leftBehind = 0 } = status.value?.copyOnly ?? {};
  if (songs + leftBehind === 0) return null;
  const restore = (): void => askWhereToRestore(common.songs(songs + leftBehind), { copyOnly: true });
  return (
    <Section id="copy-only" title={words.copyOnly} about={words.copyOnlyMore}>
      {songs > 0 && <p>{words.withoutOriginal(songs)}</p>}
      {leftBehind > 0 && <p>{words.leftBehind(leftBehind)}</p>}
      <LoginGate needs="machine" to="restore">
        <div class="line">
          <Button onClick={restore}>{words.restoreAsFiles}</Button>
        </div>
      </LoginGate>
    </Section>
  );
}

function LostComputers(): VNode {
  const all = useQuery('GET /api/computers', {}, ['members']).value.value?.filter(({ files }) => files > 0);
  const online = all?.filter((computer) => computer.online) ?? [];
  const offline = all?.filter((computer) => !computer.online);
  return (
    <Section id="computers" title={words.computers} about={words.computersMore}>
      <LoginGate needs="machine" to="restore">
        {offline?.length === 0 ? <p>{words.noComputers}</p> : <Computers computers={offline ?? []} />}
        {online.length > 0 && (
          <details>
            <summary>{words.failedDisk}</summary>
            <Computers computers={online} />
          </details>
        )}
      </LoginGate>
    </Section>
  );
}

export function Recovery(): VNode {
  // A damaged song also exists only as copies. Repairing it is better than restoring it beside the damaged file.
  const hasDamage = Boolean(status.value?.verification?.damaged);
  return (
    <>
      <h1>{words.title}</h1>
      <div class="settings recovery">
        <div>
          {session.value?.machine && <RestoreProgress />}
          {!hasDamage && <CopyOnlySongs />}
          <DeletedSongs />
          <DamagedFiles />
          {hasDamage && <CopyOnlySongs />}
          <LostComputers />
          {session.value?.machine ? (
            <Backups />
          ) : (
            <Section id="backups" title={words.backups}>
              <LoginGate needs="machine" to="backups" />
            </Section>
          )}
        </div>
      </div>
    </>
  );
}
