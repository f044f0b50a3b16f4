// Finds out, before anything is written, whether deleted songs can return to this computer's music folders.
import { dirname, join } from 'node:path';
import { type PeerId, shortId } from '../../lib/ids.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { TrashScope } from '../copies/trash/trash.ts';
import { Obstacle } from './outcome.ts';
import type { LibraryRestoreOptions } from './library-restore.ts';
import { type Plan, type PlannedFile, sourceOf } from './restore-plan.ts';
import { checkWritable } from './writable-folder.ts';

/** Any computer may ask for songs to be put back, so that must not share a song again that is no longer shared. */
export const PUT_BACK_SCOPE: TrashScope = { withLeftOut: false };

/** Leaves out other computers' files of a song, which differ in their tags, unless only they have a copy. */
export async function ownFilesIn(plan: Plan, self: PeerId, catalog: Pick<Catalog, 'holdingsOf'>): Promise<Plan> {
  const own = new Set<PlannedFile>();
  for (const planned of plan.files) {
    const holdings = await catalog.holdingsOf(planned.audio);
    if (holdings.some(({ origin, description }) => origin === self && description.file === planned.file))
      own.add(planned);
  }
  const withOwn = new Set([...own].map(({ audio }) => audio));
  return { files: plan.files.filter((planned) => own.has(planned) || !withOwn.has(planned.audio)) };
}

/** Throws if a song's copies can't be reached or its folder can't be written to. A song without any copy doesn't
 *  prevent the others from being put back. @throws Obstacle, and the system's errors */
export async function checkPutBack({ plan, session, destinationsOf, nameOf }: LibraryRestoreOptions): Promise<void> {
  const { catalog, sharing } = await session();
  const folders = new Map<string, string>();
  for (const planned of plan.files) {
    const source = await sourceOf(planned, plan, catalog);
    const [provider] = source?.providers ?? [];
    if (!source || !provider) continue;
    const isReached = source.providers.some((peer) => sharing.sources.reaches(peer));
    const destinations = isReached ? await destinationsOf?.(source) : undefined;
    if (!destinations) throw new Obstacle('offline', nameOf(provider) || shortId(provider));
    if (destinations.length === 0) throw new Obstacle('folder-missing');
    for (const { root, name } of destinations) folders.set(name ? dirname(join(root, name.path)) : root, root);
  }

  for (const [folder, root] of folders) await checkWritable(folder, { root });
}
