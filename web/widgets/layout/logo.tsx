/** The spotify-peer logo. */
export const Logo = () => (
  <svg class="mark" viewBox="0 0 28 28" aria-hidden="true">
    <path fill="var(--mark)" d="M2 12 14 2l12 10v15H2z" />
    <path fill="var(--lamp)" d="M7 17h3v7H7zM12.5 11h3v13h-3zM18 15h3v9h-3z" />
  </svg>
);
