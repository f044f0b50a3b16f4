// Prints the rows of the table in bench/years.ts.

export const printHeader = (): void => console.log('| measurement | result | goal | from |\n|---|---|---|---|');

export const printRow = (name: string, result: string, goal = '', from = ''): void =>
  console.log(`| ${name} | ${result} | ${goal} | ${from} |`);

const rounded = (value: number): string => String(value >= 100 ? Math.round(value) : Number(value.toPrecision(3)));

export const time = (ms: number): string => (ms < 1_000 ? `${rounded(ms)} ms` : `${rounded(ms / 1_000)} s`);
export const megabytes = (bytes: number): string => `${rounded(bytes / 1e6)} MB`;
export const mebibytes = (miB: number): string => `${rounded(miB)} MiB`;
export const times = (ratio: number): string => `${rounded(ratio)}×`;
export const perSecond = (count: number): string => `${rounded(count)} a second`;

interface Figure {
  readonly value: number;
  readonly baseline: number;
  readonly format: (value: number) => string;
  readonly goal?: number | undefined;
}

function printAgainst(name: string, { value, format, goal }: Omit<Figure, 'baseline'>, from: string): void {
  const isMissed = goal !== undefined && !(value <= goal);
  printRow(name, isMissed ? `**${format(value)}**` : format(value), goal === undefined ? '' : format(goal), from);
}

/** For a goal that is a multiple of the baseline. */
export const printRatio = (name: string, { value, baseline, format, goal }: Figure): void =>
  printAgainst(name, { value: value / baseline, format: times, goal }, `${format(value)} against ${format(baseline)}`);

/** For a goal in the value's own unit. @param baselineName completes "3× the 20 ms …" */
export const printAmount = (name: string, figure: Figure, baselineName: string): void =>
  printAgainst(
    name,
    figure,
    `${times(figure.value / figure.baseline)} the ${figure.format(figure.baseline)} ${baselineName}`,
  );
