// The Restore page: the restore that is under way, or else everything that there is to restore from.
import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import { useScrollToLinked } from '../../components/forms/linked-section.ts';
import { restore as words } from '../../locales/later-texts.ts';
import { diskRestore, isDiskRestored, latestRestore } from '../../state/restore.ts';
import { LoginGate } from '../../widgets/accounts/login-gate.tsx';
import { RestoreProgress } from '../../widgets/restore/restore.tsx';
import { Backups } from './backups.tsx';
import { RestoreResult } from './restore-result.tsx';
import { Disks, LostComputers } from './sources.tsx';

export function RestorePage(): VNode {
  const { from } = useLocation().query;
  const sections = useRef<HTMLDivElement>(null);
  useScrollToLinked(sections);
  return (
    <>
      <h1>{words.title}</h1>
      <div class="settings restore-page" ref={sections}>
        <LoginGate needs="machine" to="restore">
          <RestoreProgress />
          {diskRestore.value && <RestoreResult {...diskRestore.value} />}
          {latestRestore.value?.state !== 'running' && !isDiskRestored.value && (
            <>
              <Disks key={from} from={from} />
              <LostComputers />
              <Backups />
            </>
          )}
        </LoginGate>
      </div>
    </>
  );
}
