// Lists the places that have an upload's songs, for the web app and the `upload` command.
import type { UploadJson } from './uploads.ts';

export interface UploadPlace {
  readonly name: string;
  readonly songs: number;
  readonly verified: number;
}

/** Each computer is followed by its second disk, if it has one. */
export function placesOf(
  holders: UploadJson['holders'],
  nameDisk: (computer: string, backupDisk: string | null) => string,
): UploadPlace[] {
  return holders.flatMap(({ secondDisk, ...computer }) =>
    secondDisk ? [computer, { ...secondDisk, name: nameDisk(computer.name, secondDisk.name) }] : [computer],
  );
}
