// A link to one section of the settings.
import type { VNode } from 'preact';
import { sectionAddress } from '../../state/settings-sections.ts';

export function SettingsLink({ section, text }: { readonly section: string; readonly text: string }): VNode {
  // The router ignores a link to its current address. A bare fragment won't do, because over plain HTTP it names the page.
  const scrollToSection = (): void => document.getElementById(section)?.scrollIntoView();
  return (
    <a href={sectionAddress(section)} onClick={scrollToSection}>
      {text}
    </a>
  );
}
