// A progress or usage bar.
export const Meter = ({
  label,
  value,
  max,
}: {
  readonly label: string;
  readonly value: number;
  readonly max: number;
}) => {
  const percent = max === 0 ? 0 : Math.min(100, Math.round((100 * value) / max));
  return (
    <div
      class="setting-meter"
      role="progressbar"
      aria-label={label}
      aria-valuemin={0}
      aria-valuemax={100}
      aria-valuenow={percent}
    >
      <i style={{ width: `${percent}%` }} />
    </div>
  );
};
