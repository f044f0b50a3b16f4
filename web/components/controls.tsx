// Buttons.
import type { ButtonHTMLAttributes, ComponentChildren, Ref } from 'preact';
import { common } from '../locales/texts.ts';
import { Icon, type IconName } from './icon.tsx';

type ButtonProps = Omit<ButtonHTMLAttributes<HTMLButtonElement>, 'children' | 'icon' | 'label'>;

/** A button with only an icon. Its label is the accessible name and the tooltip. */
export const IconButton = ({
  icon,
  label,
  class: more = '',
  ...props
}: ButtonProps & { readonly icon: IconName; readonly label: string }) => (
  <button type="button" class={`icon-button ${more}`} aria-label={label} title={label} {...props}>
    <Icon name={icon} />
  </button>
);

/** The round yellow play button. A page should have at most one. */
export const RoundButton = ({
  isPlaying = false,
  icon = isPlaying ? 'pause' : 'play',
  children,
  buttonRef,
  class: more = '',
  ...props
}: ButtonProps & {
  readonly isPlaying?: boolean;
  readonly icon?: IconName;
  readonly children?: ComponentChildren;
  readonly buttonRef?: Ref<HTMLButtonElement>;
}) => (
  <button
    type="button"
    ref={buttonRef}
    class={`lamp ${children === undefined ? '' : 'named'} ${more}`}
    aria-label={children === undefined ? (isPlaying ? common.pause : common.play) : undefined}
    {...props}
  >
    <Icon name={icon} />
    {children}
  </button>
);

export const Button = ({
  icon,
  children,
  class: more = '',
  ...props
}: ButtonProps & { readonly icon?: IconName; readonly children: ComponentChildren }) => (
  <button type="button" class={`button ${more}`} {...props}>
    {icon !== undefined && <Icon name={icon} />}
    {children}
  </button>
);
