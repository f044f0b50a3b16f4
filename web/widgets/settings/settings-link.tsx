// A link to one section of the settings.
import type { VNode } from 'preact';
import { useLocation } from 'preact-iso';
import { sectionAddress } from '../../state/settings-sections.ts';

export function SettingsLink({ section, text }: { readonly section: string; readonly text: string }): VNode {
  // The router ignores a link to its current address, but it leaves a bare fragment to the browser, which scrolls.
  const href = sectionAddress(section).replace(`${useLocation().path}#`, '#');
  return <a href={href}>{text}</a>;
}
