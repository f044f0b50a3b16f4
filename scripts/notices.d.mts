// Lets web/vite.config.ts and the packaging scripts import notices.mjs.
export function notices(): import('rolldown').Plugin;
export function licenceText(folder: string, manifest: { license: string; author?: string | { name: string } }): string;
export const SEPARATOR: string;
export function packageFolder(moduleId: string): string | undefined;
