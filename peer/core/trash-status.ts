// The part of `status` that describes the trash, which holds deleted songs and the songs of undone uploads.
import type { StatusJson } from '../../lib/api/status.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Clock } from '../../lib/time.ts';
import { isLastCopier } from '../copies/protection/copy-only.ts';
import { leftOutIn, massDeletionIn } from '../copies/trash/mass-deletions.ts';
import { type UploadsInTrash, withoutKept } from '../recovery/undone-uploads.ts';
import type { Session } from './session/session.ts';

type TrashedUploads = Awaited<ReturnType<UploadsInTrash['trashed']['known']>>;

interface TrashContents {
  /** The deleted songs, without those of undone uploads. */
  readonly deleted: Session['trash']['songs'];
  /** The computer that keeps each deleted file and each song of an undone upload, by its id in the trash. */
  readonly undoneUploads: ReadonlyMap<string, PeerId>;
  /** The trash's own finding, which takes undone uploads for deletions. */
  readonly massDeletion: Session['trash']['massDeletion'];
  readonly leftOut: ReturnType<typeof leftOutIn>;
}

export function trashContentsOf({ trash }: Session, uploads: TrashedUploads): TrashContents {
  const undoneUploads = new Map(uploads.map(({ id, computer }) => [id, computer]));
  const { massDeletion } = trash;
  const deleted = withoutKept(trash.songs, uploads);
  return { deleted, undoneUploads, massDeletion, leftOut: leftOutIn(deleted) };
}

export function trashStatus(
  { deleted, undoneUploads, massDeletion, leftOut }: TrashContents,
  { self, catalog, clock }: { readonly self: PeerId; readonly catalog: Session['catalog']; readonly clock: Clock },
): StatusJson['trash'] {
  const deletedOnlyHere = deleted.filter(({ copiers }) => isLastCopier(self, copiers, catalog));
  const uploadsOnlyHere = [...undoneUploads.values()].filter((computer) => computer === self);
  // Kept files are in the trash on purpose, so they don't count as a mass deletion.
  const mayCountUploads = massDeletion && undoneUploads.size > 0;

  return {
    songs: deleted.length + undoneUploads.size,
    onlyHere: deletedOnlyHere.length + uploadsOnlyHere.length,
    wipedTags: deleted.filter(({ wipedTags }) => wipedTags).length,
    massDeletion: (mayCountUploads ? massDeletionIn(deleted, clock.wall()) : massDeletion) ?? null,
    ...(leftOut && { leftOut: { ...leftOut, inTrash: deleted.filter(({ isLeftOut }) => isLeftOut).length } }),
  };
}

/** The trash as it is listed without this computer's login. */
export function withoutLeftOut({ leftOut, ...trash }: NonNullable<StatusJson['trash']>): typeof trash {
  const songs = trash.songs - (leftOut?.inTrash ?? 0);
  return { ...trash, songs, onlyHere: Math.min(trash.onlyHere, songs) };
}
