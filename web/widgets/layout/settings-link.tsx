// A link to one section of the settings.
import type { VNode } from 'preact';
import { useLocation } from 'preact-iso';

export function SettingsLink({ section, text }: { readonly section: string; readonly text: string }): VNode {
  // The router doesn't scroll within a page, but it leaves a bare fragment to the browser, which does.
  const page = useLocation().path === '/settings' ? '' : '/settings';
  return <a href={`${page}#${section}`}>{text}</a>;
}
