// A notice above every page when the network is more open, or less open, than its people would expect.
import type { ComponentChildren, VNode } from 'preact';
import { command } from '../../../lib/system/command.ts';
import { isGuest, profiles, session } from '../../api/session.ts';
import { privateNearby, status } from '../../api/status.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import { showError } from '../../components/toast.tsx';
import { access as words } from '../../locales/texts.ts';
import { useLocation } from 'preact-iso';
import { isFirstRun } from '../../state/first-run.ts';
import { joiningComputers } from '../../state/joining.ts';
import { SettingsLink } from '../settings/settings-link.tsx';

const sheets = lazyModule(() => import('../accounts/join-sheets.tsx'));

const namesOf = (computers: readonly { readonly name: string }[]): string =>
  computers.map(({ name }) => name).join(', ');

const Banner = ({ title, children }: { readonly title: string; readonly children: ComponentChildren }): VNode => (
  <div class="network-banner" role="status">
    <strong>{title}</strong> {children}
  </div>
);

export function NetworkBanner(): VNode | null {
  const { path } = useLocation();
  if (status.value === undefined || isGuest.value) return null;
  const { network, peer: own } = status.value;
  const stillOpen = joiningComputers(status.value).filter(({ state }) => state === 'open');
  const nearby = privateNearby.value;
  const locked = session.value?.user?.rank === 'owner' ? profiles.value.filter((one) => one.locked) : [];
  const hasOwnNotice = isFirstRun.value && path === '/';
  const join = (): void => void sheets().then(({ openJoinNearby }) => openJoinNearby(nearby), showError);
  return (
    <>
      {network.publicHost && (
        <Banner title={words.exposed}>
          {words.exposedMore(network.publicHost)} <SettingsLink section="people" text={words.makePrivate} />
        </Banner>
      )}
      {network.away && (
        <Banner title={words.away(own.name)}>
          {words.awayMore} {words.ifHome} <code>{command()} network trust</code>{' '}
          <SettingsLink section="network" text={words.changeOn(own.name)} />
        </Banner>
      )}
      {stillOpen.length > 0 && path !== '/house' && (
        <Banner title={words.stillOpen}>
          {words.stillOpenMore(namesOf(stillOpen))}{' '}
          {session.value?.owner && <SettingsLink section="people" text={words.whatToDo} />}
        </Banner>
      )}
      {locked.map(({ id, name }) => (
        <Banner key={id} title={words.locked(name)}>
          <SettingsLink section="people" text={words.whatToDo} />
        </Banner>
      ))}
      {nearby.length > 0 && !hasOwnNotice && (
        <Banner title={words.nearby(namesOf(nearby), nearby.length)}>
          {session.value?.machine ? (
            <button type="button" onClick={join}>
              {words.add(own.name)}
            </button>
          ) : (
            <SettingsLink section="network" text={words.add(own.name)} />
          )}
        </Banner>
      )}
    </>
  );
}
