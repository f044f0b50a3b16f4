// A notice above every page when the network is more open, or less open, than its people would expect.
import type { ComponentChildren, VNode } from 'preact';
import { command } from '../../../lib/command.ts';
import { isGuest } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { access as words } from '../../locales/texts.ts';
import { useLocation } from 'preact-iso';
import { isFirstRun } from '../../state/first-run.ts';
import { SettingsLink } from './settings-link.tsx';

const namesOf = (computers: readonly { readonly name: string }[]): string =>
  computers.map(({ name }) => name).join(', ');

const Banner = ({ title, children }: { readonly title: string; readonly children: ComponentChildren }): VNode => (
  <div class="network-banner" role="status">
    <strong>{title}</strong> {children} <SettingsLink section="network" text={words.settings} />
  </div>
);

export function NetworkBanner(): VNode | null {
  const { path } = useLocation();
  if (status.value === undefined || isGuest.value) return null;
  const { network, members } = status.value;
  const stillOpen = network.joining?.filter(({ state }) => state === 'open') ?? [];
  // A visitor's private laptop is no reason to nag a whole household.
  const isAlone = members.length === 0;
  const nearby = network.privateNearby?.filter(({ peer }) => isAlone || members.some(({ id }) => id === peer)) ?? [];
  const hasOwnNotice = isAlone && isFirstRun.value && path === '/';
  return (
    <>
      {network.publicHost && <Banner title={words.exposed}>{words.exposedMore(network.publicHost)}</Banner>}
      {network.away && (
        <Banner title={words.away}>
          {words.awayMore} {words.ifHome} <code>{command()} network trust</code>
        </Banner>
      )}
      {stillOpen.length > 0 && <Banner title={words.stillOpen}>{words.stillOpenMore(namesOf(stillOpen))}</Banner>}
      {nearby.length > 0 && !hasOwnNotice && <Banner title={words.nearby(namesOf(nearby))}>{words.nearbyMore}</Banner>}
    </>
  );
}
