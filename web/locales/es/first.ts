// The texts that the first screen needs.
export * from './common.ts';
export * from './devices.ts';
export * from './errors.ts';
export * from './home.ts';
export * from './layout.ts';
export * from './party.ts';
export * from './player.ts';
export * from './recommendations.ts';
export * from './songs.ts';
