// Lets web/vite.config.ts import notices.mjs.
export function notices(): import('rolldown').Plugin;
