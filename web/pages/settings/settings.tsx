// Settings of this browser, of the people, and of the computer that serves this page. Nobody sees a control that would
// be refused.
import { useRef } from 'preact/hooks';
import { isGuest, session } from '../../api/session.ts';
import { NetworkSpeakers } from './network-speakers.tsx';
import { HistoryChoice } from '../../widgets/recommendations/history-choice.tsx';
import {
  addDevices as devices,
  computer,
  imports,
  inbox,
  notices,
  recovery,
  settings,
  historySettings as history,
} from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { NoticeChoices } from '../../widgets/notices/notice-choices.tsx';
import { Apps } from './apps.tsx';
import { Copies } from './copies.tsx';
import { Folders } from './folders.tsx';
import { Scrobbling } from './scrobbling.tsx';
import { SectionNav } from './section-nav.tsx';
import { LanguageSetting } from './language.tsx';
import { Keys, Appearance } from './appearance.tsx';
import { Network } from './network.tsx';
import { NeverPlayed } from './never-played.tsx';
import { Section } from '../../components/forms/section.tsx';
import { People } from './people.tsx';
import { Playback } from './playback.tsx';
import { PrivateListening } from '../../widgets/accounts/privacy.tsx';
import '../../components/forms/forms.css';
import { You } from './you.tsx';
import { AddComputer, AddPhone } from '../../widgets/setup/add-devices.tsx';
import { UploadLink } from '../../widgets/library/upload-link.tsx';
import { InboxSetting } from '../../widgets/setup/inbox-setting.tsx';
import { ThisComputer } from './this-computer.tsx';
import { LoginGate } from '../../widgets/accounts/login-gate.tsx';
import { useLinkedSection } from './linked-section.ts';
import { Logins } from './logins.tsx';
import { ComputerNotice } from '../../components/needs-computer.tsx';

export function Settings() {
  const parts = useRef<HTMLDivElement>(null);
  useLinkedSection(parts);
  return (
    <>
      <h1>{common.settingsPage}</h1>
      <ComputerNotice text={settings.offline} />
      <div class="settings">
        <SectionNav box={() => parts.current} />
        <div ref={parts}>
          {session.value?.open && <You />}
          <Playback />
          <Appearance />
          <LanguageSetting />
          <Section worksOffline id="notices" title={notices.title} about={notices.about}>
            <NoticeChoices />
          </Section>
          <Section id="history" title={history.title} about={history.about}>
            <HistoryChoice />
            <PrivateListening />
          </Section>
          <NeverPlayed />
          {!isGuest.value && <Scrobbling />}
          {!session.value?.open && <People />}
          <Logins />
          {!isGuest.value && <Apps />}
          {(!isGuest.value || session.value?.machine) && (
            <>
              <Section id="add" title={devices.title}>
                <AddPhone />
                <h3>{devices.computer}</h3>
                <AddComputer />
              </Section>
              {session.value?.owner ? (
                <ThisComputer />
              ) : (
                <Section id="computer" title={computer.title}>
                  <LoginGate needs="owner" to="computer" />
                </Section>
              )}
              {!isGuest.value && <NetworkSpeakers />}
              <Folders />
              <Section id="uploads" title={inbox.title} about={inbox.about}>
                <LoginGate needs="machine" to="inbox">
                  <InboxSetting />
                </LoginGate>
                <UploadLink />
              </Section>
              <Copies />
              {!isGuest.value && (
                <Section id="import" title={imports.title} about={imports.about}>
                  <p>
                    <a class="button" href="/import">
                      {imports.open}
                    </a>
                  </p>
                </Section>
              )}
              <Section id="recovery" title={recovery.title} about={recovery.about}>
                <p>
                  <a class="button" href="/recovery">
                    {recovery.open}
                  </a>
                </p>
              </Section>
              <Network />
            </>
          )}
          <Keys />
        </div>
      </div>
    </>
  );
}
