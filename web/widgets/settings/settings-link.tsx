// A link to one section of the settings.
import type { VNode } from 'preact';
import { sectionAddress } from '../../state/settings-sections.ts';

export function SettingsLink({ section, text }: { readonly section: string; readonly text: string }): VNode {
  // The router ignores a link to its current address. A bare fragment won't do, because over plain HTTP it names the page.
  const showSection = (): void => {
    const element = document.getElementById(section);
    element?.querySelector<HTMLElement>('.setting-opener[aria-expanded=false]')?.click();
    element?.scrollIntoView();
  };
  return (
    <a href={sectionAddress(section)} onClick={showSection}>
      {text}
    </a>
  );
}

/** A text whose last part in square brackets links to a section. Names before it may have brackets of their own. */
export function withLink(text: string, section: string): VNode {
  const start = text.lastIndexOf('[');
  const end = text.lastIndexOf(']');
  return (
    <>
      {text.slice(0, start)}
      <SettingsLink section={section} text={text.slice(start + 1, end)} />
      {text.slice(end + 1)}
    </>
  );
}
