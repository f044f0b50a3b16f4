// The report of an upload.
import type { UploadJson } from '../../lib/api/uploads.ts';
import { placesOf } from '../../lib/api/upload-places.ts';
import { entryFor } from '../../lib/api/later-values.ts';
import { plural } from './text.ts';

const REASONS = {
  'not-music': 'not music',
  'bad-audio': 'damaged, or in an unsupported format',
  'no-song': 'belongs to no song that was added',
};

export function resultLines({ results, inbox }: UploadJson): string[] {
  const added = results.filter(({ outcome }) => outcome === 'added').length;
  const lines = results.map(({ path, outcome, reason, storedAs, hasOtherVersion }) => {
    if (reason) return `Skipped ${path} (${entryFor(REASONS, reason) ?? reason})`;
    if (outcome === 'known') return `Already in your library: ${path}`;
    return `Added ${storedAs}${hasOtherVersion ? ' (your library already has another version)' : ''}`;
  });
  return added > 0 ? [...lines, `Stored ${plural(added, 'file')} on ${inbox.name}.`] : lines;
}

/** Says whether the user can delete their own copies of the uploaded files. */
export function safetyLines({ mayDelete, holders, songs, results }: UploadJson): string[] {
  if (songs === 0) return [];
  if (results.some(({ isLibraryFile }) => isLibraryFile))
    return ["Keep these files: some seem to be your library's own, in a music folder."];
  if (mayDelete === 'nothing') return ['Keep your copy for now: it has not been verified in two independent places.'];

  const names = placesOf(holders, (computer, disk) =>
    disk ? `the backup disk ${disk}` : `a second disk of ${computer}`,
  )
    .filter(({ verified }) => verified > 0)
    .map(({ name, verified }) => (verified === songs ? name : `${name} (${verified} of ${songs})`));
  const where = `Verified on ${new Intl.ListFormat('en-GB').format(names)}.`;
  if (mayDelete === 'everything') return [`${where} You can delete your copy.`];
  const toKeep = results.filter(({ verified }) => verified < 2).map(({ path }) => `  ${path}`);
  return [
    `${where} You can delete your copy, except for these files, which were not verified in two places:`,
    ...toKeep,
  ];
}
