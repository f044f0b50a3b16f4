// The editors for a smart playlist's conditions and groups.
import { libraryIdOf } from '../../../lib/music/libraries.ts';
import { useQuery } from '../../api/use-query.ts';
import { EVERY_LIBRARY } from '../../api/chosen-library.ts';
import { Button, IconButton } from '../../components/controls.tsx';
import { number } from '../../locales/format.ts';
import {
  type Condition,
  conditionFor,
  type FieldName,
  firstValue,
  type Group,
  isCondition,
  type Joint,
  jointOf,
  KINDS,
  OFFERED,
  type Operator,
  OPERATORS,
  type Rule,
  rulesIn,
} from './rules.ts';
import { smart as words, smartRules } from '../../locales/later-texts.ts';
import { libraries } from '../../state/library/libraries.ts';
import { libraryName } from '../../state/library/library-name.ts';
import { usePlaylists } from '../../state/playlists/use-playlists.ts';
import { inLibraryOrder } from '../../state/playlists/your-library.ts';

/** How many songs are left after each condition, and how many the whole library has. */
export interface Counts {
  readonly left: ReadonlyMap<Condition, number>;
  readonly library: number;
}

type Value = string | number | boolean;

interface InputProps {
  readonly condition: Condition;
  readonly value: Value;
  readonly label: string;
  readonly onChange: (value: Value) => void;
}

/** The field for one value: a number, a day, a choice or a text. */
function Input({ condition: { field, op }, value, label, onChange }: InputProps) {
  const kind = KINDS[field];
  if (typeof value === 'boolean') {
    return (
      <select
        class="button"
        aria-label={label}
        value={String(value)}
        onChange={(event) => onChange(event.currentTarget.value === 'true')}
      >
        <option value="true">{words.yes}</option>
        <option value="false">{words.no}</option>
      </select>
    );
  }
  if (kind === 'playlist') return <PlaylistChoice value={String(value)} label={label} onChange={onChange} />;
  if (kind === 'library') return <LibraryChoice value={String(value)} label={label} onChange={onChange} />;
  const isNumber = kind === 'number' || op === 'inTheLast' || op === 'notInTheLast';
  return (
    <span class={`field ${isNumber ? 'short' : ''}`}>
      <input
        type={isNumber ? 'number' : kind === 'date' ? 'date' : 'text'}
        step="any"
        required
        aria-label={label}
        value={Number.isNaN(value) ? '' : String(value)}
        list={field === 'genre' ? 'genres' : undefined}
        onInput={({ currentTarget }) => onChange(isNumber ? currentTarget.valueAsNumber : currentTarget.value)}
      />
    </span>
  );
}

type ChoiceProps = Pick<InputProps, 'label' | 'onChange'> & { readonly value: string };

function PlaylistChoice({ value, label, onChange }: ChoiceProps) {
  const { value: all = [] } = usePlaylists();
  const names = new Set(
    inLibraryOrder(all)
      .filter(({ rules }) => rules === undefined)
      .map(({ name }) => name),
  );
  return <NameChoice names={[...names.add(value)]} value={value} label={label} onChange={onChange} />;
}

/** A rule may spell its library in another way, or name one that has gone. */
function LibraryChoice({ value, label, onChange }: ChoiceProps) {
  const names = libraries.value.map(({ name }) => name);
  const chosen = names.find((name) => libraryIdOf(name) === libraryIdOf(value)) ?? value;
  const all = [...new Set([...names, chosen])];
  return <NameChoice names={all} textOf={libraryName} value={chosen} label={label} onChange={onChange} />;
}

interface NameChoiceProps extends ChoiceProps {
  readonly names: readonly string[];
  readonly textOf?: (name: string) => string;
}

function NameChoice({ names, textOf = String, value, label, onChange }: NameChoiceProps) {
  return (
    <select
      class="button"
      required
      aria-label={label}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
    >
      <option value="">{words.choose}</option>
      {names.filter(Boolean).map((name) => (
        <option key={name} value={name}>
          {textOf(name)}
        </option>
      ))}
    </select>
  );
}

/** The library's genres, as suggestions for an input. */
export function GenreNames() {
  const { value } = useQuery('GET /api/genres', { query: EVERY_LIBRARY }).value;
  return (
    <datalist id="genres">
      {value?.genres.map(({ name }) => (
        <option key={name} value={name} />
      ))}
    </datalist>
  );
}

interface ConditionRowProps {
  readonly condition: Condition;
  readonly counts: Counts | undefined;
  readonly onChange: (condition: Condition) => void;
  readonly onRemove: (() => void) | undefined;
}

function ConditionRow({ condition, counts, onChange, onRemove }: ConditionRowProps) {
  const { field, op, value } = condition;
  const { fields, operators, units, days } = smartRules;
  const known = OPERATORS[KINDS[field]];
  const left = counts?.left.get(condition);
  const values = [value].flat() as Value[];
  const unit = op === 'inTheLast' || op === 'notInTheLast' ? days : units[field];
  const change = (at: number) => (typed: Value) =>
    onChange({ ...condition, value: Array.isArray(value) ? values.map((one, i) => (i === at ? typed : one)) : typed });
  return (
    <li
      class="rule"
      style={{ '--share': `${left === undefined ? 0 : (left * 100) / Math.max(1, counts?.library ?? 1)}%` }}
    >
      <span class="line wrap">
        <select
          class="button"
          aria-label={words.what}
          value={field}
          onChange={(event) => onChange(conditionFor(event.currentTarget.value as FieldName))}
        >
          {[...new Set([...OFFERED, field])].map((name) => (
            <option key={name} value={name}>
              {fields[name]}
            </option>
          ))}
        </select>
        {known.length > 1 && (
          <select
            class="button"
            aria-label={words.how}
            value={op}
            onChange={({ currentTarget }) => {
              const wanted = currentTarget.value as Operator;
              const fresh = firstValue(field, wanted);
              const fits = typeof fresh === typeof value && Array.isArray(fresh) === Array.isArray(value);
              onChange({ field, op: wanted, value: fits ? value : fresh });
            }}
          >
            {[...new Set([...known, op])].map((name) => (
              <option key={name} value={name}>
                {operators[name]}
              </option>
            ))}
          </select>
        )}
        {values.map((one, i) => (
          <>
            {i > 0 && <span>{words.and}</span>}
            <Input
              condition={condition}
              value={one}
              label={values.length === 1 ? fields[field] : i === 0 ? words.from : words.to}
              onChange={change(i)}
            />
          </>
        ))}
        {unit !== undefined && <span>{unit}</span>}
      </span>
      <span class="number small soft">{left !== undefined && words.left(number(left))}</span>
      {onRemove ? <IconButton icon="close" label={words.removeRule} onClick={onRemove} /> : <span />}
    </li>
  );
}

interface RuleListProps {
  readonly group: Group;
  readonly counts: Counts | undefined;
  readonly onChange: (rules: readonly Rule[]) => void;
  /** Called when the group's only rule is removed. Without it, that rule has no button to remove it. */
  readonly onEmpty?: () => void;
}

/** The rules of a group, and of the groups in it. */
export function RuleList({ group, counts, onChange, onEmpty }: RuleListProps) {
  const rules = rulesIn(group);
  const replace = (at: number) => (rule: Rule) => onChange(rules.map((one, i) => (i === at ? rule : one)));
  const remove = (at: number) => (rules.length > 1 ? () => onChange(rules.filter((_, i) => i !== at)) : onEmpty);
  return (
    <ol class="rules" aria-label={words.rules}>
      {rules.map((rule, i) => {
        if (isCondition(rule))
          return <ConditionRow key={i} condition={rule} counts={counts} onChange={replace(i)} onRemove={remove(i)} />;
        const joint = jointOf(rule);
        return (
          <li key={i} class="rule-group">
            <JointChoice
              joint={joint}
              label={words.andFit}
              onChange={(wanted) => replace(i)({ [wanted]: rulesIn(rule) })}
            />
            <RuleList
              group={rule}
              counts={counts}
              onChange={(some) => replace(i)({ [joint]: some })}
              onEmpty={remove(i) ?? (() => replace(i)(conditionFor('genre')))}
            />
            <Button icon="plus" onClick={() => replace(i)({ [joint]: [...rulesIn(rule), conditionFor('artist')] })}>
              {words.anotherRule}
            </Button>
          </li>
        );
      })}
    </ol>
  );
}

interface JointChoiceProps {
  readonly joint: Joint;
  readonly label: string;
  readonly onChange: (joint: Joint) => void;
}

export const JointChoice = ({ joint, label, onChange }: JointChoiceProps) => (
  <div class="line wrap" role="group" aria-label={label}>
    <span>{label}</span>
    <span class="line joints">
      {(['all', 'any'] as const).map((one) => (
        <button key={one} type="button" class="chip" aria-pressed={joint === one} onClick={() => onChange(one)}>
          {words[one]}
        </button>
      ))}
    </span>
  </div>
);
