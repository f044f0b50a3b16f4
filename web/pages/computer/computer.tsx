// A computer's page: its state, whether it may be switched off, and its settings or the way to them.
import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { useRoute } from 'preact-iso';
import { isOnlyComputer, type HouseComputer, houseComputers } from '../../state/house-computers.ts';
import { session } from '../../api/session.ts';
import { refreshStatus, status } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import '../../components/forms/forms.css';
import { useLinkedId, useScrollToLinked } from '../../components/forms/linked-section.ts';
import { house, logins, thisComputer as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { stateOf } from '../../state/computer-state.ts';
import { THIS_COMPUTER } from '../../state/settings-sections.ts';
import { addressOn, mayOpenComputerSettings, servesPage } from '../../widgets/settings/computer-settings.ts';
import { WayBack } from '../../widgets/settings/way-back.tsx';
import './computer.css';
import { Forget, NotFound, useAbsentComputers } from './forget.tsx';
import { OwnSettings } from './own-settings.tsx';
import { Roles } from './roles.tsx';
import { SwitchOff, useOutage } from './switch-off.tsx';

/** The page can't see which logins this browser has at another address, so it only says which ones are needed. */
function loginsNeeded(name: string): string {
  const { open, user } = session.value ?? {};
  const needed = user?.rank === 'owner' ? logins.neededThereByOwner(name) : logins.neededThere(name);
  return open ? needed : `${logins.passwordThere} ${needed}`;
}

/** A browser has a separate login for each computer, so another computer's settings open at its own address. */
function SettingsElsewhere({ id, name }: HouseComputer): VNode | null {
  const section = useLinkedId();
  const address = addressOn(id, section === '' ? THIS_COMPUTER : `${THIS_COMPUTER}#${section}`);
  if (!mayOpenComputerSettings.value) return null;
  return (
    <section>
      <p class="soft">
        {address === undefined ? words.openThere(name) : `${words.settingsThere} ${loginsNeeded(name)}`}
      </p>
      {address !== undefined && (
        <a class="button main" href={address}>
          {words.openSettings(name)}
        </a>
      )}
    </section>
  );
}

function Heading({ computer }: { readonly computer: HouseComputer }): VNode {
  const facts = [
    stateOf(computer) || words.online,
    computer.songs !== undefined && common.songs(computer.songs),
    computer.version && house.version(computer.version),
  ];
  return (
    <header>
      <h1 dir="auto">{computer.name}</h1>
      <p class="soft">{facts.filter(Boolean).join(' · ')}</p>
    </header>
  );
}

function Details({ computer }: { readonly computer: HouseComputer }): VNode {
  const sections = useRef<HTMLDivElement>(null);
  useScrollToLinked(sections);
  const outage = useOutage(computer.id);
  const isDemo = Boolean(useQuery('GET /api/demo', {}, ['members']).value.value?.computers.length);
  return (
    <>
      <Heading computer={computer} />
      {!isOnlyComputer.value && <SwitchOff computer={computer} outage={outage} isDemo={isDemo} />}
      <div class="settings" ref={sections}>
        {servesPage(computer) ? (
          <OwnSettings isDemo={isDemo} />
        ) : computer.isOnline || computer.isUnreachable ? (
          <SettingsElsewhere {...computer} />
        ) : (
          !isDemo && <Forget {...computer} />
        )}
        {!isOnlyComputer.value && <Roles computer={computer} outage={outage} />}
      </div>
    </>
  );
}

/** A computer without a window in House, which may still have songs in the library. */
function Absent({ id }: { readonly id: string }): VNode | null {
  const absent = useAbsentComputers();
  if (absent === undefined) return null;
  const computer = absent.find((one) => one.id === id);
  if (computer === undefined) return <NotFound id={id} />;
  return (
    <>
      <header>
        <h1 dir="auto">{computer.name}</h1>
        <p class="soft">{house.off}</p>
      </header>
      <div class="settings">
        <Forget {...computer} />
      </div>
    </>
  );
}

export function Computer(): VNode {
  const id = useRoute().params['id'] ?? status.value?.peer.id;
  const computer = houseComputers.value.find((one) => one.id === id);
  useEffect(() => void refreshStatus(), []);
  return (
    <div class="computer-page">
      <div class="line wrap ways-back">
        <WayBack />
        <a class="link" href="/house">
          {common.housePage}
        </a>
      </div>
      {computer ? <Details key={computer.id} computer={computer} /> : status.value && id && <Absent id={id} />}
    </div>
  );
}
