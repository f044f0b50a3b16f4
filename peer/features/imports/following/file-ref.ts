// Names the playlist file that somebody wants to follow. It may be on another computer, which only gets hashes.
import { contentId } from '../../../../lib/ids.ts';

export interface FileRef {
  /** Its path on the computer that has it. */
  readonly path?: string | undefined;
  /** The hashes of a copy that was sent. */
  readonly copy?: { readonly name: string; readonly content: string } | undefined;
}

/** A smart playlist has rules instead of songs, so NSP files are not among these. */
export const isFollowable = (path: string): boolean => /\.(?:m3u8?|pls|xspf|wpl|zpl)$/i.test(path);

/** macOS spells accents in another way than the share that it has mounted. */
export const pathHash = (path: string): string => contentId('follow', path.normalize());

export const nameHash = (path: string): string => pathHash(path.split(/[\\/]/).at(-1) as string);

export const contentHash = (path: string, bytes: Uint8Array): string => contentId(nameHash(path), bytes);

export const copyOf = (path: string, bytes: Uint8Array): FileRef['copy'] => ({
  name: nameHash(path),
  content: contentHash(path, bytes),
});
