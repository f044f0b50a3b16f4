// The sections below the house: its people, devices and music folders.
import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { session } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import '../../components/forms/forms.css';
import { useScrollToLinked } from '../../components/forms/linked-section.ts';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { addDevices, backups, folders, logins } from '../../locales/later-texts.ts';
import { computerName, status } from '../../api/status.ts';
import { SettingsLink } from '../../widgets/settings/settings-link.tsx';
import { AddComputer, AddPhone } from '../../widgets/setup/add-devices.tsx';
import { NetworkSpeakers } from './network-speakers.tsx';
import { People } from './people.tsx';

/** The computers that share music. Only a computer's own login may see the paths of its folders. */
function MusicFolders(): VNode {
  const all = useQuery('GET /api/computers', {}, ['members', 'catalog']).value.value ?? [];
  const own = useQuery('GET /api/folders', session.value?.machine ? {} : null, ['scan']).value.value ?? [];
  const sharing = all.filter(({ id, files, forgotten }) => !forgotten && (files > 0 || id === status.value?.peer.id));
  return (
    <>
      <ul>
        {sharing.map(({ id, name, files }) => (
          <li key={id} class="setting">
            <span class="setting-text" dir="auto">
              <b>{name || id.slice(0, 8)}</b>
              {id === status.value?.peer.id &&
                own.map(({ path, label }) => (
                  <span key={path} class="small soft">
                    {label}
                  </span>
                ))}
            </span>
            <span class="soft">{backups.files(files)}</span>
          </li>
        ))}
      </ul>
      <p>
        <SettingsLink section="folders" text={logins.changeOn(computerName())} />
      </p>
    </>
  );
}

export function HouseSections(): VNode {
  const sections = useRef<HTMLDivElement>(null);
  useScrollToLinked(sections);
  return (
    <div class="settings" ref={sections}>
      <People />
      <CollapsedSection id="add" title={addDevices.title}>
        <AddPhone />
        <h3>{addDevices.computer}</h3>
        <AddComputer />
      </CollapsedSection>
      <NetworkSpeakers />
      <CollapsedSection id="music" title={folders.title}>
        <MusicFolders />
      </CollapsedSection>
    </div>
  );
}
