// Uploads, which add music to a folder on any computer that accepts them.
import { resolve } from 'node:path';
import { expandHome } from '../../../lib/system/home-path.ts';
import type { FeatureContext } from '../../core/feature-context.ts';
import { uploadHandlers } from './routes.ts';
import { MusicUploads } from './uploads.ts';

export function openUploads({ core, music, settings, data, clock, tasks, trouble, shutdown }: FeatureContext) {
  const uploads = new MusicUploads({
    core,
    music,
    areOneHouse: (one, other) => one === other || settings.areOneHouse(one, other),
    musicFolders: () => core.folders.paths.map((path) => resolve(expandHome(path))),
    data,
    tagEncoding: settings.tagEncoding,
    clock,
    tasks,
    onError: trouble('upload'),
  });
  shutdown.add(() => uploads.stop());
  core.hooks.uploadsInTrash = uploads;
  core.onSession(({ neighbours }) => neighbours.serve(uploads.handlers()));
  return { uploads, handlers: uploadHandlers(uploads), start: () => uploads.start() };
}
