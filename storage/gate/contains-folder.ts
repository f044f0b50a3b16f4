// Tells whether sharing one folder would include another, such as the home folder.
import { dirname } from 'node:path';
import { lookUpFolder, lookUpRealPath } from './look-up.ts';

const PATIENT = { isPatient: true };

/** Whether `folder` is `inner`, or a folder above it. This compares what the disk says and not the paths, because
 *  links, dots, slashes and upper case give one folder many paths. */
export async function containsFolder(folder: string, { inner }: { readonly inner: string }): Promise<boolean> {
  const identity = await lookUpFolder(folder, PATIENT);
  if (typeof identity !== 'string') return false;

  for (let path = (await lookUpRealPath(inner, PATIENT)) ?? inner; ; path = dirname(path)) {
    if ((await lookUpFolder(path, PATIENT)) === identity) return true;
    if (path === dirname(path)) return false;
  }
}
