// Lists the files that were picked or dropped, including those inside folders.
import { UPLOAD_FILES_MAX } from '../../../lib/api/upload-limits.ts';
import type { OfferedFile } from '../../../lib/api/uploads.ts';

export type ChosenFile = OfferedFile & { readonly content: Blob };

export const chosenFile = (file: File, path = file.webkitRelativePath || file.name): ChosenFile => ({
  path,
  bytes: file.size,
  modifiedMs: file.lastModified,
  content: file,
});

async function* filesIn(entry: FileSystemEntry): AsyncGenerator<ChosenFile> {
  if (entry.isFile) {
    const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
    return yield chosenFile(file, entry.fullPath.slice(1));
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (batch.length === 0) return;
    for (const child of batch) yield* filesIn(child);
  }
}

/** Must be called during the drop event. Stops as soon as there are too many files for one upload. */
export async function droppedFiles({ items }: DataTransfer): Promise<ChosenFile[]> {
  const sources = [...items].map((item) => {
    const entry = item.webkitGetAsEntry();
    const file = item.getAsFile();
    if (entry?.isDirectory) return filesIn(entry);
    return file ? [chosenFile(file)] : [];
  });
  const files: ChosenFile[] = [];
  for (const source of sources) for await (const file of source) if (files.push(file) > UPLOAD_FILES_MAX) return files;
  return files;
}
