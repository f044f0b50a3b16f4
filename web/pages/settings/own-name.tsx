// The name of this browser on an open house, where nobody logs in.
import { findProfile } from '../../../lib/user-data/profile-names.ts';
import { NOBODY, profile, profiles, setProfile } from '../../api/session.ts';
import { NameField } from '../../widgets/profiles/name-field.tsx';
import { Person } from '../../components/person.tsx';
import { showToast } from '../../components/toast.tsx';
import { ProfileChips } from '../../widgets/profiles/profile-chips.tsx';
import { Section } from '../../components/forms/section.tsx';
import { people as words, settings } from '../../locales/later-texts.ts';
import { openRename } from '../../widgets/profiles/rename-sheet.tsx';

/** Picks an existing profile, renames this one, or starts a new one. */
export function OwnName() {
  const take = (name: string): void => {
    setProfile(name);
    showToast(words.nameIs(profile.peek()));
  };
  const me = profile.value === NOBODY ? undefined : findProfile(profiles.value, profile.value);
  const enter = (name: string): void => {
    const named = findProfile(profiles.value, name);
    if (me === undefined || (named !== undefined && named !== me)) take(name);
    else if (name !== me.name)
      openRename({ from: me.name, to: name, ...(named === undefined && { onNewProfile: take }) });
  };
  const hasOthers = profiles.value.some(({ name }) => name !== NOBODY && name !== profile.value);

  return (
    <Section id="name" title={settings.name}>
      <div class="line">
        <Person name={profile.value} isBig />
        <NameField key={profile.value} onName={enter} />
      </div>
      {hasOthers && (
        <div class="line wrap">
          <span class="soft">{settings.switchTo}</span>
          <ProfileChips onChoose={take} except={profile.value} />
        </div>
      )}
      {me?.wanted !== undefined && <p class="soft small">{words.nameLost(me.wanted)}</p>}
    </Section>
  );
}
