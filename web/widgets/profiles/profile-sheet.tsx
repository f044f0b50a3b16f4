// The dialog for switching to another person, or entering a new name.
import type { VNode } from 'preact';
import { guestActivity } from '../../api/guest-activity.ts';
import { setProfile, hasName } from '../../api/session.ts';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { NameField } from './name-field.tsx';
import { people } from '../../locales/later-texts.ts';
import { profiles as words } from '../../locales/texts.ts';
import { ProfileChips } from './profile-chips.tsx';

function choose(name: string): void {
  closeSheet();
  setProfile(name);
  showToast(people.nameIs(name));
}

const ProfileSheet = (): VNode => (
  <Sheet title={words.title} onClose={closeSheet}>
    <p class="soft">{!hasName.value && guestActivity().actions.length > 0 ? people.willMove : words.why}</p>
    <div class="line wrap">
      <ProfileChips onChoose={choose} />
    </div>
    <NameField onName={choose} isNew hasFocus={!hasName.value} />
  </Sheet>
);

export const openProfileSheet = (): void => openSheet(<ProfileSheet />);
