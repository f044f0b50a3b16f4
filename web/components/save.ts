// Saves files to the browser's downloads.

/** A name as a part of a path that every system accepts. */
export const safeName = (name: string): string => name.replace(/[\p{Cc}/\\:*?"<>|#]/gu, '_').trim() || '_';

/** @param url must have the page's own origin, or the browser opens it instead */
export function saveUrl(url: string, name: string): void {
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
}

export function saveBlob(blob: Blob, name: string): void {
  const url = URL.createObjectURL(blob);
  saveUrl(url, name);
  // Some browsers read the file only after the click.
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}
