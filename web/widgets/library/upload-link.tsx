// A link to the upload page, for everyone but guests, while a computer is in reach.
import type { VNode } from 'preact';
import { isGuest } from '../../api/session.ts';
import { Icon } from '../../components/icon.tsx';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { uploads as words } from '../../locales/later-texts.ts';

export const UploadLink = (): VNode | null =>
  isGuest.value || lacksComputer() ? null : (
    <a class="button" href="/upload">
      <Icon name="upload" />
      {words.title}
    </a>
  );
