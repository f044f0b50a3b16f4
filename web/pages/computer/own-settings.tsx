// The settings of the computer that serves this page, with the only explanation of its login.
import type { VNode } from 'preact';
import { isGuest, session } from '../../api/session.ts';
import { RestoreProgress } from '../../widgets/restore/restore.tsx';
import { mayOpenComputerSettings } from '../../widgets/settings/computer-settings.ts';
import { Controls } from './controls.tsx';
import { Copies } from './copies.tsx';
import { CopyOnlySongs } from './copy-only-songs.tsx';
import { DamagedFiles } from './damaged-files.tsx';
import { Folders } from './folders.tsx';
import { AbsentComputers } from './forget.tsx';
import { ComputerLogin } from './logins.tsx';
import { NameAndSpeaker } from './name-and-speaker.tsx';
import { Network } from './network.tsx';

export function OwnSettings({ isDemo }: { readonly isDemo: boolean }): VNode | null {
  if (!mayOpenComputerSettings.value) return null;
  const { owner, machine } = session.value ?? {};
  const hasControls = machine && !isGuest.value && !isDemo;
  return (
    <>
      {machine && <RestoreProgress />}
      {hasControls && <Controls />}
      {/* Without the login, its explanation says why settings are missing. With it, the settings matter more. */}
      {!machine && <ComputerLogin />}
      {owner && (
        <>
          <Folders />
          <Copies />
          <NameAndSpeaker />
          <Network />
        </>
      )}
      {/* A damaged song also exists only as copies. Repairing it is better than restoring it, so that comes first. */}
      <DamagedFiles />
      <CopyOnlySongs />
      {hasControls && <AbsentComputers />}
      {machine && <ComputerLogin />}
    </>
  );
}
