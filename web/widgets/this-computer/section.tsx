// The section of House for the computer that serves this page.
import type { VNode } from 'preact';
import { command } from '../../../lib/system/command.ts';
import { apiHere } from '../../api/client.ts';
import { isAtOwnAddress } from '../../api/machines.ts';
import { session } from '../../api/session.ts';
import { computerName, computers, status } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { logins, thisComputer as words } from '../../locales/later-texts.ts';
import { SettingsLink } from '../settings/settings-link.tsx';
import { OfflineComputers } from './forget.tsx';
import { openNetworkCheck } from './network-check.tsx';
import { askToRetire, Retiring } from './retire.tsx';
import { StartAtLogin } from './start-at-login.tsx';

const showStopped = (name: string): void =>
  openSheet(
    <Sheet worksOffline title={words.stopped(name)} onClose={closeSheet}>
      <p>{words.startAgain}</p>
      <code>{command()} start</code>
    </Sheet>,
  );

const askToStop = (): void =>
  askToConfirm({
    title: words.stopTitle(computerName()),
    text: words.stopMore,
    action: words.stop,
    // The timeout lets the confirmation close first.
    act: () => apiHere('POST /api/stop').then(() => setTimeout(showStopped, 0, computerName())),
  });

function Controls(): VNode {
  const computer = useQuery('GET /api/computer', {}, []).value.value;
  const isLeaving = status.value?.peer.leaving;
  return (
    <>
      <StartAtLogin />
      {isLeaving && <Retiring />}
      <div class="line wrap">
        <Button onClick={openNetworkCheck}>{words.checkNetwork}</Button>
        {!isLeaving && computers.value.length > 1 && <Button onClick={askToRetire}>{words.retire}</Button>}
        {computer?.inContainer === false && <Button onClick={askToStop}>{words.stop}</Button>}
      </div>
      <OfflineComputers />
    </>
  );
}

export function ThisComputer({ isDemo }: { readonly isDemo: boolean }): VNode | null {
  // After a failover, the status describes a different computer from the one that the buttons would act on.
  if (!status.value || !isAtOwnAddress.value) return null;
  const { name, version = '', leaving } = status.value.peer;
  return (
    <CollapsedSection id="this-computer" title={words.title} about={words.version(name, version)} isExpanded={leaving}>
      {!isDemo &&
        (session.value?.machine ? <Controls /> : <SettingsLink section="logins" text={logins.changeOn(name)} />)}
    </CollapsedSection>
  );
}
