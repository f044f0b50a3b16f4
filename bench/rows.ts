// Prints results as the rows of a Markdown table, as RESULTS.md shows them.

export const printHeader = (): void => console.log('| measurement | result | compared with |\n|---|---|---|');

export const printResult = (name: string, result: string, baseline: string): void =>
  console.log(`| ${name} | ${result} | ${baseline} |`);

const rounded = (value: number): string => String(value >= 100 ? Math.round(value) : Number(value.toPrecision(3)));

export const time = (ms: number): string => (ms < 1_000 ? `${rounded(ms)} ms` : `${rounded(ms / 1_000)} s`);
export const megabytes = (bytes: number): string => `${rounded(bytes / 1e6)} MB`;
export const mebibytes = (miB: number): string => `${rounded(miB)} MiB`;
export const perSecond = (count: number): string => `${rounded(count)} a second`;
