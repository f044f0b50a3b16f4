// Settings: what belongs to one person and their device. Nobody sees a control that would be refused.
import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { isGuest, session } from '../../api/session.ts';
import { computerName } from '../../api/status.ts';
import '../../components/forms/forms.css';
import { useScrollToLinked } from '../../components/forms/linked-section.ts';
import { CollapsedSection, LinkSection, Section } from '../../components/forms/section.tsx';
import { ComputerNotice } from '../../components/needs-computer.tsx';
import { historySettings, imports, notices, settings as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { THIS_COMPUTER } from '../../state/settings-sections.ts';
import { DownloadOwnData, hasOwnData } from '../../widgets/accounts/download-own-data.tsx';
import { PrivateListening } from '../../widgets/accounts/privacy.tsx';
import { NoticeChoices } from '../../widgets/notices/notice-choices.tsx';
import { HistoryChoice } from '../../widgets/recommendations/history-choice.tsx';
import { mayOpenComputerSettings } from '../../widgets/settings/computer-settings.ts';
import { Appearance, Keys } from './appearance.tsx';
import { Apps } from './apps.tsx';
import { Me } from '../../widgets/accounts/me.tsx';
import { NeverPlayed } from './never-played.tsx';
import { OwnName } from './own-name.tsx';
import { Playback } from './playback.tsx';
import { Scrobbling } from './scrobbling.tsx';

const Sections = (): VNode => (
  <>
    {session.value?.open && <OwnName />}
    {session.value?.user && (
      <Section id="name" title={isGuest.value ? words.name : words.nameAndPassword}>
        <Me />
      </Section>
    )}
    <Playback />
    <Appearance />
    <CollapsedSection worksOffline id="notices" title={notices.title} about={notices.about}>
      <NoticeChoices />
    </CollapsedSection>
    <CollapsedSection id="history" title={historySettings.title} about={historySettings.about}>
      <HistoryChoice />
      <PrivateListening />
    </CollapsedSection>
    <NeverPlayed />
    {hasOwnData() && (
      <>
        <Scrobbling />
        <Apps />
        <CollapsedSection id="export" title={words.ownData}>
          <DownloadOwnData />
        </CollapsedSection>
      </>
    )}
    {!isGuest.value && <LinkSection id="import" title={imports.open} href="/import" />}
    {mayOpenComputerSettings.value && <LinkSection title={words.ofComputer(computerName())} href={THIS_COMPUTER} />}
    <Keys />
  </>
);

export function Settings(): VNode {
  const sections = useRef<HTMLDivElement>(null);
  useScrollToLinked(sections);
  return (
    <>
      <h1>{common.settingsPage}</h1>
      <ComputerNotice text={words.offline} />
      <div class="settings" ref={sections}>
        <Sections />
      </div>
    </>
  );
}
