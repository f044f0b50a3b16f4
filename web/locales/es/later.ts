// The texts that load with the rest of the app, after the first screen.
export * from './diagnostics.ts';
export * from './house.ts';
export * from './imports.ts';
export * from './library.ts';
export * from './listening.ts';
export * from './log.ts';
export * from './logins.ts';
export * from './network.ts';
export * from './notices.ts';
export * from './party-page.ts';
export * from './people.ts';
export * from './playlists.ts';
export * from './recovery.ts';
export * from './settings.ts';
export * from './setup.ts';
export * from './smart-rules.ts';
export * from './storage.ts';
