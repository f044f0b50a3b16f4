// The only reasons for which a test may be skipped in CI. Any other skip fails the run, so that a tool that couldn't be
// installed doesn't remove checks unnoticed.

export const ALLOWED_SKIPS: readonly RegExp[] = [
  // Real music, catalogues and the OpenSubsonic specification have licences that keep them out of the repository.
  /^needs data that is not in the repository/,
  // CI runs as root to install its tools, and file permissions don't apply to root.
  /^root may read everything$/,
  // Earlier releases are built from the git history, which a source archive or a shallow clone doesn't have.
  /^the history of this copy does not include/,
];
