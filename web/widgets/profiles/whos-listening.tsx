// Asks a new browser on an open network who is using it. It is a banner, so that music can be played without answering.
import { signal } from '@preact/signals';
import type { VNode } from 'preact';
import { useLocation } from 'preact-iso';
import { setProfile, hasName, session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { store, stored } from '../../api/stored.ts';
import { Button } from '../../components/controls.tsx';
import { lazyModule } from '../../components/lazy-module.ts';
import { isFirstRun } from '../../state/first-run.ts';
import { chooseProfile } from './account-button.tsx';
import { ProfileChips } from './profile-chips.tsx';
import './whos-listening.css';
import { profiles as words } from '../../locales/texts.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';

lazyModule(() => import('./move-guest-activity.ts'));

const STORED = 'asked-name';
/** Pages that ask for a name themselves, or that fill the screen. */
const NOT_ON = /^\/(party|playing|restore|settings|music-app)(\/|$)/;

const isDismissed = signal(stored(STORED) !== null);

function dismiss(): void {
  store(STORED, 'yes');
  isDismissed.value = true;
}

export function WhosListening(): VNode | null {
  const { path } = useLocation();
  if (!session.value?.open || hasName.value || isDismissed.value || NOT_ON.test(path)) return null;
  if (lacksComputer()) return null;
  // The welcome page has a step for the name.
  if (path === '/' && (status.value === undefined || isFirstRun.value)) return null;
  return (
    <div class="whos-listening" role="group" aria-label={words.title}>
      <p>
        <strong>{words.title}</strong> <span class="soft wide">{words.why}</span>
      </p>
      <button type="button" class="not-now soft" onClick={dismiss}>
        {words.notNow}
      </button>
      <div class="line wrap">
        <ProfileChips onChoose={setProfile} />
        <Button icon="pen" onClick={chooseProfile}>
          {words.enterName}
        </Button>
      </div>
    </div>
  );
}
