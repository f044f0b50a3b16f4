// A link to the upload page, for everyone but guests.
import type { VNode } from 'preact';
import { isGuest } from '../../api/session.ts';
import { Icon } from '../../components/icon.tsx';
import { uploads as words } from '../../locales/later-texts.ts';

export const UploadLink = (): VNode | null =>
  isGuest.value ? null : (
    <a class="button" href="/upload">
      <Icon name="upload" />
      {words.title}
    </a>
  );
