// A notice above every page when many songs have just been deleted, or when this computer can't save changes.
import { signal } from '@preact/signals';
import type { VNode } from 'preact';
import { useLocation } from 'preact-iso';
import { isGuest } from '../api/session.ts';
import { status } from '../api/status.ts';
import { store, stored } from '../api/stored.ts';
import { common } from '../i18n/common.ts';
import { date, inLanguage } from '../i18n/language.ts';

const en = {
  deleted: (songs: number, when: string): string => `${common.songs(songs)} disappeared from your library on ${when}.`,
  deletedMore: 'Their files were deleted or moved out of the music folders.',
  review: 'Review and restore',
  dismiss: 'Dismiss',
  full: (computer: string): string => `The disk on ${computer} is full.`,
  failing: (computer: string): string => `${computer} can’t write to its disk.`,
  diskMore: 'Music keeps playing, but changes can’t be saved until this is fixed.',
};
const words = inLanguage<typeof en>({
  en,
  es: {
    deleted: (songs, when) => `El ${when} desaparecieron ${common.songs(songs)} de tu biblioteca.`,
    deletedMore: 'Sus archivos se eliminaron o se sacaron de las carpetas de música.',
    review: 'Revisar y restaurar',
    dismiss: 'Descartar',
    full: (computer) => `El disco de ${computer} está lleno.`,
    failing: (computer) => `${computer} no puede escribir en su disco.`,
    diskMore: 'La música sigue sonando, pero no se guardarán cambios hasta que se solucione.',
  },
});

const STORED = 'dismissed-deletion';
const dismissedAtMs = signal(Number(stored(STORED)));

function dismiss(atMs: number): void {
  store(STORED, String(atMs));
  dismissedAtMs.value = atMs;
}

export function StorageBanner(): VNode | null {
  const { path } = useLocation();
  if (status.value === undefined || isGuest.value) return null;
  const { peer, disk = 'ok', trash } = status.value;
  const deletion = path === '/recovery' ? null : trash?.massDeletion;
  return (
    <>
      {disk !== 'ok' && (
        <div class="network-banner" role="status">
          <strong>{words[disk](peer.name)}</strong> {words.diskMore}
        </div>
      )}
      {deletion && deletion.atMs > dismissedAtMs.value && (
        <div class="network-banner" role="status">
          <strong>{words.deleted(deletion.songs, date(deletion.atMs))}</strong> {words.deletedMore}{' '}
          <a href="/recovery">{words.review}</a>{' '}
          <button type="button" onClick={() => dismiss(deletion.atMs)}>
            {words.dismiss}
          </button>
        </div>
      )}
    </>
  );
}
