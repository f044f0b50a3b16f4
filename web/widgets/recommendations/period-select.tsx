// Chooses the month or year that the charts and the listening history show.
import { month } from '../../locales/format.ts';
import { charts as words } from '../../locales/texts.ts';

export interface Period {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

const startOf = (year: number, monthOfYear = 0): number => new Date(year, monthOfYear).getTime();

export function monthsAgo(count: number): Period {
  const now = new Date();
  const year = now.getFullYear();
  const index = now.getMonth() - count;
  const from = startOf(year, index);
  return { name: month(from), from, to: startOf(year, index + 1) };
}

export function yearsAgo(count: number): Period {
  const year = new Date().getFullYear() - count;
  return { name: String(year), from: startOf(year), to: startOf(year + 1) };
}

interface PeriodSelectProps {
  readonly months: readonly Period[];
  readonly years: readonly Period[];
  readonly chosen: Period;
  readonly onChoose: (period: Period) => void;
}

const Group = ({ title, periods }: { readonly title: string; readonly periods: readonly Period[] }) => (
  <optgroup label={title}>
    {periods.map(({ name }) => (
      <option key={name} value={name}>
        {name}
      </option>
    ))}
  </optgroup>
);

export const PeriodSelect = ({ months, years, chosen, onChoose }: PeriodSelectProps) => (
  <select
    class="button"
    aria-label={words.time}
    value={chosen.name}
    onChange={({ currentTarget }) => onChoose([...months, ...years][currentTarget.selectedIndex] ?? chosen)}
  >
    <Group title={words.months} periods={months} />
    <Group title={words.years} periods={years} />
  </select>
);
