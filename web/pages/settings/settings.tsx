// Settings: the tabs, and the page that the address names. Nobody sees a control that would be refused.
import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import { isGuest, session } from '../../api/session.ts';
import '../../components/forms/forms.css';
import { useScrollToLinked } from '../../components/forms/linked-section.ts';
import { ComputerNotice, useHasConnected } from '../../components/needs-computer.tsx';
import { settings as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { SETTINGS_PAGES } from '../../state/settings-sections.ts';
import { AdvancedPage } from './advanced-page.tsx';
import './settings.css';
import { YouPage } from './you-page.tsx';

const PAGES = { you: YouPage, advanced: AdvancedPage };

function useTabs(): readonly (keyof typeof PAGES)[] {
  if (!useHasConnected()) return ['you'];
  return !isGuest.value || session.value?.machine ? ['you', 'advanced'] : ['you'];
}

export function Settings(): VNode {
  const sections = useRef<HTMLDivElement>(null);
  useScrollToLinked(sections);
  const { path } = useLocation();
  const tabs = useTabs();
  const current = tabs.find((tab) => SETTINGS_PAGES[tab] === path) ?? 'you';
  const Page = PAGES[current];
  return (
    <>
      <h1>{common.settingsPage}</h1>
      {tabs.length > 1 && (
        <nav class="settings-tabs" aria-label={common.settingsPage}>
          {tabs.map((tab) => (
            <a key={tab} href={SETTINGS_PAGES[tab]} aria-current={tab === current ? 'page' : undefined}>
              {words.pages[tab]}
            </a>
          ))}
        </nav>
      )}
      <ComputerNotice text={words.offline} />
      <div class="settings" ref={sections}>
        <Page />
      </div>
    </>
  );
}
