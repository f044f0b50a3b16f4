// The name of this browser on an open network, where nobody logs in.
import { setProfile, profile } from '../../api/session.ts';
import { NameField } from '../../widgets/profiles/name-field.tsx';
import { Person } from '../../components/person.tsx';
import { showToast } from '../../components/toast.tsx';
import { ProfileChips } from '../../widgets/profiles/profile-chips.tsx';
import { Section } from '../../components/forms/section.tsx';
import { people as words } from '../../locales/later-texts.ts';

/** Picks an existing profile, or enters a new name. */
export function You() {
  const take = (name: string): void => {
    setProfile(name);
    showToast(words.nameIs(name));
  };
  return (
    <Section id="people" title={words.you} about={words.youMore}>
      <div class="line">
        <Person name={profile.value} isBig />
        <div class="line wrap">
          <ProfileChips onChoose={take} />
          <NameField key={profile.value} onName={take} />
        </div>
      </div>
    </Section>
  );
}
