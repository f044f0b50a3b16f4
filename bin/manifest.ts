// Locates package.json. The sources lie one folder below it, and the bundle two, in build/program.
const isSource = import.meta.url.endsWith('.ts');

export const MANIFEST: URL = new URL(isSource ? '../package.json' : '../../package.json', import.meta.url);
