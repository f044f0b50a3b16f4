// Settings > You: the settings of one person and their device.
import type { VNode } from 'preact';
import { isGuest, session } from '../../api/session.ts';
import { CollapsedSection, LinkSection, Section } from '../../components/forms/section.tsx';
import { historySettings, imports, notices, settings as words } from '../../locales/later-texts.ts';
import { DownloadOwnData, hasOwnData } from '../../widgets/accounts/download-own-data.tsx';
import { PrivateListening } from '../../widgets/accounts/privacy.tsx';
import { NoticeChoices } from '../../widgets/notices/notice-choices.tsx';
import { HistoryChoice } from '../../widgets/recommendations/history-choice.tsx';
import { Appearance, Keys } from './appearance.tsx';
import { Apps } from './apps.tsx';
import { Me } from '../../widgets/accounts/me.tsx';
import { NeverPlayed } from './never-played.tsx';
import { OwnName } from './own-name.tsx';
import { Playback } from './playback.tsx';
import { Scrobbling } from './scrobbling.tsx';

export const YouPage = (): VNode => (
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
    <Keys />
  </>
);
