// Settings > Advanced: the settings of the computer that serves this page, under the only explanation of its login.
import type { VNode } from 'preact';
import { session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { CollapsedSection, LinkSection } from '../../components/forms/section.tsx';
import { settings as words } from '../../locales/later-texts.ts';
import { LookupSetting } from '../../widgets/lookup/setting.tsx';
import { RestoreProgress } from '../../widgets/recovery/restore.tsx';
import { Copies } from './copies.tsx';
import { DamagedFiles } from './damaged-files.tsx';
import { Folders } from './folders.tsx';
import { ComputerLogin } from './logins.tsx';
import { CopyOnlySongs } from './copy-only-songs.tsx';
import { Network } from './network.tsx';
import { ThisComputer } from './this-computer.tsx';

export function AdvancedPage(): VNode {
  const { owner, machine } = session.value ?? {};
  const gatewayName = status.value?.gatewayName;
  return (
    <>
      {machine && <RestoreProgress />}
      <ComputerLogin />
      {owner && (
        <>
          <ThisComputer />
          <Folders />
          <LookupSetting />
          <Copies />
          <Network />
        </>
      )}
      {/* A damaged song also exists only as copies. Repairing it is better than restoring it, so that comes first. */}
      <DamagedFiles />
      <CopyOnlySongs />
      {gatewayName && (
        <CollapsedSection id="address" title={words.sharedAddress} about={words.sharedAddressMore}>
          <code>{`http://${gatewayName}:7700`}</code>
        </CollapsedSection>
      )}
      <LinkSection title={words.log} href="/log" />
    </>
  );
}
