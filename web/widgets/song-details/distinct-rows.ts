// Adds details to rows that would look the same, so that people can choose between them.
import { groupBy } from '../../../lib/collections/group-by.ts';

export interface DescribedRow {
  readonly name: string;
  readonly detail: string;
  /** Further details, the most useful first. All rows list the same kinds, with '' for any that is unknown. */
  readonly facts: readonly string[];
}

/** Each row's detail, followed by the facts that it takes to tell it from the others.
 *  @param numbered names the rows that no fact tells apart */
export function distinctDetails(rows: readonly DescribedRow[], numbered: (number: number) => string): string[] {
  const drafts = rows.map(({ name, detail, facts }) => ({ name, facts, details: [detail] }));
  const lookalikes = () =>
    [...groupBy(drafts, ({ name, details }) => [name, ...details].join('\n')).values()].filter(
      ({ length }) => length > 1,
    );

  for (const kind of rows[0]?.facts.keys() ?? [])
    for (const group of lookalikes()) {
      const differs = group.some(({ facts }) => facts[kind] !== group[0].facts[kind]);
      if (differs) for (const { details, facts } of group) details.push(facts[kind] ?? '');
    }

  for (const group of lookalikes()) for (const [i, { details }] of group.entries()) details.push(numbered(i + 1));

  return drafts.map(({ details }) => details.filter(Boolean).join(' · '));
}
